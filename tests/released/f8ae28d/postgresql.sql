--
-- PostgreSQL database dump
--


-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: begin_as(integer, text, bigint); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.begin_as(own_version integer, own_name text, own_epoch bigint) RETURNS void
    LANGUAGE plpgsql
    AS $$
    BEGIN
        IF own_version <> (SELECT version FROM schema_version) THEN
            RAISE 'a newer version of Follow the Leader has upgraded it. Upgrade this server too'
                USING ERRCODE = 'FL002';
        END IF;
        IF own_name IS NOT NULL THEN
            PERFORM 1 FROM owner WHERE name = own_name AND epoch = own_epoch FOR UPDATE;
            IF NOT FOUND THEN
                RAISE 'another worker has taken over' USING ERRCODE = 'FL001';
            END IF;
        END IF;
    END $$;


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: answer; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.answer (
    hall text NOT NULL,
    vote bigint NOT NULL,
    round bigint NOT NULL,
    phone text NOT NULL,
    option bigint NOT NULL
);


--
-- Name: branch; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.branch (
    room text NOT NULL,
    number bigint NOT NULL,
    name text NOT NULL,
    parent bigint,
    at_us bigint NOT NULL,
    events bigint NOT NULL,
    now_us bigint NOT NULL
);


--
-- Name: command; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.command (
    room text NOT NULL,
    branch bigint NOT NULL,
    "position" bigint NOT NULL,
    at_us bigint NOT NULL,
    text text NOT NULL
);


--
-- Name: hall; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.hall (
    code text NOT NULL,
    speaker text NOT NULL,
    source text NOT NULL,
    running_order text NOT NULL,
    state text NOT NULL,
    is_ended bigint NOT NULL,
    used_at double precision NOT NULL
);


--
-- Name: homework; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.homework (
    code text NOT NULL,
    secret text NOT NULL,
    title text NOT NULL,
    items text NOT NULL,
    asks_names bigint NOT NULL,
    has_check bigint NOT NULL,
    is_closed bigint NOT NULL,
    expires_at double precision NOT NULL,
    joined bigint NOT NULL,
    due text DEFAULT '{}'::text NOT NULL,
    edition bigint DEFAULT 0 NOT NULL,
    name_label text DEFAULT ''::text NOT NULL
);


--
-- Name: item_version; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.item_version (
    homework text NOT NULL,
    revision text NOT NULL,
    document text NOT NULL,
    "position" bigint NOT NULL
);


--
-- Name: owner; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.owner (
    name text NOT NULL,
    epoch bigint NOT NULL,
    opened_at double precision NOT NULL
);


--
-- Name: progress; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.progress (
    code text NOT NULL,
    kept_at double precision NOT NULL,
    document text NOT NULL
);


--
-- Name: room; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.room (
    key text NOT NULL,
    start text NOT NULL,
    speed double precision NOT NULL,
    playing bigint NOT NULL,
    seen_at double precision NOT NULL,
    branch bigint DEFAULT 1 NOT NULL
);


--
-- Name: schema_version; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.schema_version (
    version integer NOT NULL
);


--
-- Name: secret; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.secret (
    value bytea NOT NULL
);


--
-- Name: student; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.student (
    homework text NOT NULL,
    number bigint NOT NULL,
    key text NOT NULL,
    name text NOT NULL,
    worked_at double precision NOT NULL,
    replaced_keys text DEFAULT ''::text NOT NULL,
    choice bigint DEFAULT 0 NOT NULL
);


--
-- Name: student_answer; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.student_answer (
    homework text NOT NULL,
    student bigint NOT NULL,
    item text NOT NULL,
    question text NOT NULL,
    revision text NOT NULL,
    answer text NOT NULL,
    is_final bigint NOT NULL
);


--
-- Name: student_steps; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.student_steps (
    homework text NOT NULL,
    student bigint NOT NULL,
    item text NOT NULL,
    steps text NOT NULL,
    done_at double precision DEFAULT 0 NOT NULL
);


--
-- Data for Name: answer; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.answer VALUES ('V227Z', 6, 1, '4d5cc7fef41443943a9b', 1);
INSERT INTO public.answer VALUES ('V227Z', 6, 1, '7fc32698afb44596cdf9', 2);
INSERT INTO public.answer VALUES ('V227Z', 6, 1, 'e76729f1bd0f72ce7a53', 2);
INSERT INTO public.answer VALUES ('V227Z', 11, 1, '4d5cc7fef41443943a9b', 2);
INSERT INTO public.answer VALUES ('V227Z', 11, 1, '7fc32698afb44596cdf9', 1);
INSERT INTO public.answer VALUES ('RYQGD', 6, 1, 'eeb2eae6f1b379dca8ea', 1);
INSERT INTO public.answer VALUES ('RYQGD', 6, 1, '30aad516855bb5183fd0', 2);
INSERT INTO public.answer VALUES ('RYQGD', 6, 1, 'a302a43c08cb6af1f13d', 2);
INSERT INTO public.answer VALUES ('RYQGD', 11, 1, 'eeb2eae6f1b379dca8ea', 2);
INSERT INTO public.answer VALUES ('RYQGD', 11, 1, '30aad516855bb5183fd0', 1);


--
-- Data for Name: branch; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.branch VALUES ('5241bcaa04faabf3e4ad41712ce9942b9e072fd87ada7b5bcd68d3b2a3629f6a', 1, 'main', NULL, 0, 368, 25745105);
INSERT INTO public.branch VALUES ('5241bcaa04faabf3e4ad41712ce9942b9e072fd87ada7b5bcd68d3b2a3629f6a', 2, 'partition A client 1 | B C client 2', 1, 1500000, 387, 21494344);
INSERT INTO public.branch VALUES ('68383824399cc1d85086ead9ab7d0979f28837c17e18420713382e35c46f3d80-compare', 1, 'main', NULL, 0, 278, 4876623);
INSERT INTO public.branch VALUES ('054ec907f9163bc910ee6145bc9a33fcdb13054bd364265172bd6615b94fe0fc-case', 1, 'main', NULL, 0, 1910, 9235733);
INSERT INTO public.branch VALUES ('53958d0988e393ce9f23a07d6ee4573320fd42e947d3cca5e5b2539f61922862-lesson', 1, 'main', NULL, 0, 66, 286575);


--
-- Data for Name: command; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.command VALUES ('5241bcaa04faabf3e4ad41712ce9942b9e072fd87ada7b5bcd68d3b2a3629f6a', 1, 1, 1254443, 'write x 2');
INSERT INTO public.command VALUES ('68383824399cc1d85086ead9ab7d0979f28837c17e18420713382e35c46f3d80-compare', 1, 1, 79662, 'write x 1');
INSERT INTO public.command VALUES ('53958d0988e393ce9f23a07d6ee4573320fd42e947d3cca5e5b2539f61922862-lesson', 1, 1, 0, 'lesson run bet');
INSERT INTO public.command VALUES ('5241bcaa04faabf3e4ad41712ce9942b9e072fd87ada7b5bcd68d3b2a3629f6a', 1, 2, 5354828, 'kill leader');
INSERT INTO public.command VALUES ('5241bcaa04faabf3e4ad41712ce9942b9e072fd87ada7b5bcd68d3b2a3629f6a', 1, 3, 19702906, 'write x 3');
INSERT INTO public.command VALUES ('5241bcaa04faabf3e4ad41712ce9942b9e072fd87ada7b5bcd68d3b2a3629f6a', 2, 1, 1500000, 'partition A client 1 | B C client 2');
INSERT INTO public.command VALUES ('5241bcaa04faabf3e4ad41712ce9942b9e072fd87ada7b5bcd68d3b2a3629f6a', 2, 2, 1500000, 'write z 9 to A');
INSERT INTO public.command VALUES ('5241bcaa04faabf3e4ad41712ce9942b9e072fd87ada7b5bcd68d3b2a3629f6a', 2, 3, 14300116, 'heal');


--
-- Data for Name: hall; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.hall VALUES ('V227Z', '8afbb557af6f1d55f13a2e22fa4d9a2d640070993b60a891a595484a4d5293e3', 'cd25e15271d9512210b3dc54c4d9a41e93e2fc936f466755f325dcc8d0b433b7', '{"title": "Every kind of item \u2013 Woche 3", "minutes": 45, "entries": [{"item": {"kind": "lesson", "name": "lost-after-ok", "steps": ["orders", "bet"], "text": "", "language": null, "options": [], "answer": "", "why": ""}, "title": "The OK that didn''t last", "minutes": 8, "notes": "Ask for <hands> first.\nThen \u201cwhy?\u201d", "line": 6}, {"item": {"kind": "scenario", "name": "", "steps": [], "text": "version: 1\ntitle: The power cut\nsettings: { replication: async }\nscript: [cut A B, cut A C, write x 2, wait until last_write.ok, stop, kill A, wait until leader != none]\npredict:\n  ask: A is about to die. How many writes will be lost?\n  measure: { probe: lost }\n  options:\n    - { id: none, text: None, match: x == 0, why: Only A had x=2. }\n    - { id: one, text: One, match: x == 1 }\n", "language": null, "options": [], "answer": "", "why": ""}, "title": "The power cut", "minutes": 4, "notes": "", "line": 12}, {"item": {"kind": "join", "name": "", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": ""}, "title": "How to vote", "minutes": 2, "notes": "", "line": 24}, {"item": {"kind": "lesson", "name": "one-writer", "steps": ["meet"], "text": "", "language": "de", "options": [], "answer": "", "why": ""}, "title": "Einer schreibt, viele haben Kopien", "minutes": 1, "notes": "", "line": 25}, {"item": {"kind": "question", "name": "my-question", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": ""}, "title": "My question", "minutes": 14, "notes": "", "line": 27}, {"item": {"kind": "scenario", "name": "quorum-survives", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": ""}, "title": "With a quorum, a dead leader costs no data", "minutes": 4, "notes": "", "line": 28}, {"item": {"kind": "link", "name": "", "steps": [], "text": "/play?v=1&seed=7&do=1000:write+x+1;2500:kill+A&end=4000", "language": null, "options": [], "answer": "", "why": ""}, "title": "A shared run", "minutes": 3, "notes": "", "line": 29}, {"item": {"kind": "compare", "name": "", "steps": [], "text": "scenario=power-failure&runs=async,quorum", "language": null, "options": [], "answer": "", "why": ""}, "title": "Async and Quorum, side by side", "minutes": 4, "notes": "", "line": 30}, {"item": {"kind": "story", "name": "leader-dies", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": ""}, "title": "The leader dies, default settings", "minutes": 5, "notes": "", "line": 31}, {"item": {"kind": "playground", "name": "", "steps": [], "text": "/play?v=1&seed=7&set=nodes:5", "language": null, "options": [], "answer": "", "why": ""}, "title": "Playground", "minutes": 5, "notes": "", "line": 32}, {"item": {"kind": "slide", "name": "", "steps": [], "text": "# Two ways to say OK\n\n- **Async**: at once", "language": null, "options": [], "answer": "", "why": ""}, "title": "Two ways to say OK", "minutes": 2, "notes": "", "line": 33}, {"item": {"kind": "poll", "name": "", "steps": [], "text": "Five nodes. How many can fail?", "language": null, "options": ["One", "Two", "Three"], "answer": "Two", "why": "The other three are a majority."}, "title": "Five nodes. How many can fail?", "minutes": 2, "notes": "", "line": 37}, {"item": {"kind": "pdf", "name": "talk.pdf", "steps": [], "text": "0460bae86dc0dddf 1 2", "language": null, "options": [], "answer": "", "why": ""}, "title": "talk.pdf, pages 1\u20132", "minutes": 2, "notes": "", "line": 41}, {"item": {"kind": "lesson", "name": "ok-wait-17", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": ""}, "title": "How long does the OK wait?", "minutes": 5, "notes": "", "line": 42}, {"item": {"kind": "end", "name": "", "steps": [], "text": "Count the copies.", "language": null, "options": [], "answer": "", "why": ""}, "title": "The end", "minutes": 1, "notes": "", "line": 43}], "about": "Two votes, and one item of each other kind."}', '{"position": {"number": 12, "item": 1, "slide": "run/ask/bet", "vote": "1/bet/2", "is_asking": true, "is_told": false, "last_told": null, "is_blank": false, "shows_join": false, "is_what_if": false, "is_ended": true, "live_item": null, "address": null, "played_ms": 0, "live_number": 0, "what_if_us": null, "what_if_side": "", "runs": {"0/orders/run/orders/0": {"part": "The OK that didn''t last", "title": "Replay them: The last two seconds", "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8&end=2572&digest=a34faa"}, "0/bet/run/crash/0": {"part": "The OK that didn''t last", "title": "A is about to lose its power and its network. You''ll make B the new `leader`. Which orders will be missing?", "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8;2572:cut+A+B;2572:cut+A+C;2572:cut+A+client+1;2572:kill+A;3972:promote+freshest&end=6022&digest=538bad"}}}, "clock": {"seconds": 2.3592369556427, "since": null, "is_paused": false}, "votes": {"0/bet/4": {"id": 6, "question": "A is about to lose its power and its network. You''ll make B the new `leader`. Which orders will be missing?", "options": ["None. All eight got their `OK`.", "None. A has already sent all eight.", "The last three, from `x=6` to `x=8`.", "The last five, from `x=4` to `x=8`."], "right": [3], "rounds": [[2, 5, 0, 0]], "is_open": false, "offers_second": true, "asks_for_hands": false, "picked": null, "picture": {"kind": "cluster", "recording": "e1dbb555a91a4474e92de11a", "is_plain": true, "topics": ["what-ok-promises", "lag", "acknowledged-write", "recovery-point"], "focus": {"targets": [], "dim": true, "logs": "rows", "entries": null, "gauge": "none", "shows": [], "values": []}, "history": "a3b992f72d42281e94ac558c"}, "happened": "Eight customers were told `OK`, but 3 of their orders are `lost`. Nobody gets an error.", "why": ["`OK` only meant that A had the order. At that moment, nobody else did.", "A had sent them, but a message can still get lost on the way.", "", "C is missing five, but one copy on the new `leader` is enough. The other nodes copy from it."], "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8;2572:cut+A+B;2572:cut+A+C;2572:cut+A+client+1;2572:kill+A;3972:promote+freshest&end=6022&digest=538bad", "premise": ""}, "1/bet/2": {"id": 11, "question": "A is about to die. How many writes will be lost?", "options": ["None", "One"], "right": [2], "rounds": [[4, 1]], "is_open": true, "offers_second": true, "asks_for_hands": false, "picked": null, "picture": {"kind": "cluster", "recording": "a9291464d9a9a4d316531e39", "is_plain": true, "history": "af37f99d6dd771ffb2994fbb"}, "happened": "", "why": [], "link": null, "premise": ""}}}', 1, 1798884341.8491526);
INSERT INTO public.hall VALUES ('RYQGD', '268deed667e2c4a2f8c6c53f2e534e36219319a746aba22b9eae3f6a5efa3af5', 'cd25e15271d9512210b3dc54c4d9a41e93e2fc936f466755f325dcc8d0b433b7', '{"title": "Every kind of item \u2013 Woche 3", "minutes": 45, "entries": [{"item": {"kind": "lesson", "name": "lost-after-ok", "steps": ["orders", "bet"], "text": "", "language": null, "options": [], "answer": "", "why": ""}, "title": "The OK that didn''t last", "minutes": 8, "notes": "Ask for <hands> first.\nThen \u201cwhy?\u201d", "line": 6}, {"item": {"kind": "scenario", "name": "", "steps": [], "text": "version: 1\ntitle: The power cut\nsettings: { replication: async }\nscript: [cut A B, cut A C, write x 2, wait until last_write.ok, stop, kill A, wait until leader != none]\npredict:\n  ask: A is about to die. How many writes will be lost?\n  measure: { probe: lost }\n  options:\n    - { id: none, text: None, match: x == 0, why: Only A had x=2. }\n    - { id: one, text: One, match: x == 1 }\n", "language": null, "options": [], "answer": "", "why": ""}, "title": "The power cut", "minutes": 4, "notes": "", "line": 12}, {"item": {"kind": "join", "name": "", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": ""}, "title": "How to vote", "minutes": 2, "notes": "", "line": 24}, {"item": {"kind": "lesson", "name": "one-writer", "steps": ["meet"], "text": "", "language": "de", "options": [], "answer": "", "why": ""}, "title": "Einer schreibt, viele haben Kopien", "minutes": 1, "notes": "", "line": 25}, {"item": {"kind": "question", "name": "my-question", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": ""}, "title": "My question", "minutes": 14, "notes": "", "line": 27}, {"item": {"kind": "scenario", "name": "quorum-survives", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": ""}, "title": "With a quorum, a dead leader costs no data", "minutes": 4, "notes": "", "line": 28}, {"item": {"kind": "link", "name": "", "steps": [], "text": "/play?v=1&seed=7&do=1000:write+x+1;2500:kill+A&end=4000", "language": null, "options": [], "answer": "", "why": ""}, "title": "A shared run", "minutes": 3, "notes": "", "line": 29}, {"item": {"kind": "compare", "name": "", "steps": [], "text": "scenario=power-failure&runs=async,quorum", "language": null, "options": [], "answer": "", "why": ""}, "title": "Async and Quorum, side by side", "minutes": 4, "notes": "", "line": 30}, {"item": {"kind": "story", "name": "leader-dies", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": ""}, "title": "The leader dies, default settings", "minutes": 5, "notes": "", "line": 31}, {"item": {"kind": "playground", "name": "", "steps": [], "text": "/play?v=1&seed=7&set=nodes:5", "language": null, "options": [], "answer": "", "why": ""}, "title": "Playground", "minutes": 5, "notes": "", "line": 32}, {"item": {"kind": "slide", "name": "", "steps": [], "text": "# Two ways to say OK\n\n- **Async**: at once", "language": null, "options": [], "answer": "", "why": ""}, "title": "Two ways to say OK", "minutes": 2, "notes": "", "line": 33}, {"item": {"kind": "poll", "name": "", "steps": [], "text": "Five nodes. How many can fail?", "language": null, "options": ["One", "Two", "Three"], "answer": "Two", "why": "The other three are a majority."}, "title": "Five nodes. How many can fail?", "minutes": 2, "notes": "", "line": 37}, {"item": {"kind": "pdf", "name": "talk.pdf", "steps": [], "text": "0460bae86dc0dddf 1 2", "language": null, "options": [], "answer": "", "why": ""}, "title": "talk.pdf, pages 1\u20132", "minutes": 2, "notes": "", "line": 41}, {"item": {"kind": "lesson", "name": "ok-wait-17", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": ""}, "title": "How long does the OK wait?", "minutes": 5, "notes": "", "line": 42}, {"item": {"kind": "end", "name": "", "steps": [], "text": "Count the copies.", "language": null, "options": [], "answer": "", "why": ""}, "title": "The end", "minutes": 1, "notes": "", "line": 43}], "about": "Two votes, and one item of each other kind."}', '{"position": {"number": 11, "item": 1, "slide": "run/ask/bet", "vote": "1/bet/2", "is_asking": true, "is_told": false, "last_told": null, "is_blank": false, "shows_join": false, "is_what_if": false, "is_ended": false, "live_item": null, "address": null, "played_ms": 0, "live_number": 0, "what_if_us": null, "what_if_side": "", "runs": {"0/orders/run/orders/0": {"part": "The OK that didn''t last", "title": "Replay them: The last two seconds", "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8&end=2572&digest=a34faa"}, "0/bet/run/crash/0": {"part": "The OK that didn''t last", "title": "A is about to lose its power and its network. You''ll make B the new `leader`. Which orders will be missing?", "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8;2572:cut+A+B;2572:cut+A+C;2572:cut+A+client+1;2572:kill+A;3972:promote+freshest&end=6022&digest=538bad"}}}, "clock": {"seconds": 0.0, "since": 1798884342.104328, "is_paused": false}, "votes": {"0/bet/4": {"id": 6, "question": "A is about to lose its power and its network. You''ll make B the new `leader`. Which orders will be missing?", "options": ["None. All eight got their `OK`.", "None. A has already sent all eight.", "The last three, from `x=6` to `x=8`.", "The last five, from `x=4` to `x=8`."], "right": [3], "rounds": [[2, 5, 0, 0]], "is_open": false, "offers_second": true, "asks_for_hands": false, "picked": null, "picture": {"kind": "cluster", "recording": "e1dbb555a91a4474e92de11a", "is_plain": true, "topics": ["what-ok-promises", "lag", "acknowledged-write", "recovery-point"], "focus": {"targets": [], "dim": true, "logs": "rows", "entries": null, "gauge": "none", "shows": [], "values": []}, "history": "a3b992f72d42281e94ac558c"}, "happened": "Eight customers were told `OK`, but 3 of their orders are `lost`. Nobody gets an error.", "why": ["`OK` only meant that A had the order. At that moment, nobody else did.", "A had sent them, but a message can still get lost on the way.", "", "C is missing five, but one copy on the new `leader` is enough. The other nodes copy from it."], "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8;2572:cut+A+B;2572:cut+A+C;2572:cut+A+client+1;2572:kill+A;3972:promote+freshest&end=6022&digest=538bad", "premise": ""}, "1/bet/2": {"id": 11, "question": "A is about to die. How many writes will be lost?", "options": ["None", "One"], "right": [2], "rounds": [[4, 1]], "is_open": true, "offers_second": true, "asks_for_hands": false, "picked": null, "picture": {"kind": "cluster", "recording": "a9291464d9a9a4d316531e39", "is_plain": true, "history": "af37f99d6dd771ffb2994fbb"}, "happened": "", "why": [], "link": null, "premise": ""}}}', 0, 1798884344.416034);


--
-- Data for Name: homework; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.homework VALUES ('FA5PDM', '02d567a12c1abbf8ce080e47ecd84651ffc75ddd8e983bf2e7a7d070b21402be', 'Week 1', '["lessons/mine", "lab/copy"]', 1, 1, 0, 1816164344.9096663, 3, '{}', 0, '');
INSERT INTO public.homework VALUES ('YXUANR', '59b818f14d62b7ba4c9c6b30072c236387ad81ae367bc91a1c95952a344b8190', 'All term', '["lessons/mine", "practice/ok-wait-7-8"]', 1, 0, 0, 1816164346.085361, 1, '{"lessons/mine": 1798884349.1714413}', 1, '');
INSERT INTO public.homework VALUES ('CP7MZM', '3e8c09f84b5d063ecc8b3dfff94d8daf429e714a7da4883b045302c5ccc76392', 'Homework', '["lab/copy"]', 1, 0, 0, 1816164349.607905, 2, '{}', 0, 'Student number');


--
-- Data for Name: item_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.item_version VALUES ('FA5PDM', '198153d738c84f6f', '{"item": "form-a", "title": "The ten-question check, form A", "minutes": 0, "steps": [], "questions": {"wait": {"step": "", "ask": "Waiting for an OK", "premise": "", "options": {"ms-20": {"text": "About 20 ms", "belief": ""}, "ms-120": {"text": "About 120 ms", "belief": ""}, "ms-300": {"text": "About 300 ms", "belief": ""}, "ms-760": {"text": "About 760 ms", "belief": ""}}, "right": ["ms-120"]}, "stale": {"step": "", "ask": "Reading from a follower after the OK", "premise": "", "options": {"new": {"text": "The new price, straight from its own copy", "belief": ""}, "checked": {"text": "The new price, after checking with the others", "belief": ""}, "error": {"text": "An error, saying that its copy is out of date", "belief": ""}, "old": {"text": "The old price, straight from its own copy", "belief": ""}}, "right": ["old"]}, "behind": {"step": "", "ask": "Why a follower falls behind", "premise": "", "options": {"c-few": {"text": "C, by a few changes", "belief": ""}, "c-many": {"text": "C, by over a hundred changes", "belief": ""}, "b-few": {"text": "B, by a few changes", "belief": ""}, "b-many": {"text": "B, by over a hundred changes", "belief": ""}}, "right": ["c-many"]}, "loss": {"step": "", "ask": "Writes lost in a failover", "premise": "", "options": {"n-9": {"text": "9", "belief": ""}, "n-8": {"text": "8", "belief": ""}, "n-6": {"text": "6", "belief": ""}, "n-3": {"text": "3", "belief": ""}}, "right": ["n-6"]}, "election": {"step": "", "ask": "Elections after an OK", "premise": "", "options": {"c-kept": {"text": "C leads, and the booking is kept", "belief": ""}, "c-gone": {"text": "C leads, and the booking is gone", "belief": ""}, "d-kept": {"text": "D leads, and the booking is kept", "belief": ""}, "d-gone": {"text": "D leads, and the booking is gone", "belief": ""}}, "right": ["c-kept"]}, "groups": {"step": "", "ask": "Majorities in a split network", "premise": "", "options": {"with-a": {"text": "Only the student in North", "belief": ""}, "largest": {"text": "Only the student in West", "belief": ""}, "nowhere": {"text": "Not one of the students", "belief": ""}, "everywhere": {"text": "Each of the three students", "belief": ""}}, "right": ["nowhere"]}, "leaders": {"step": "", "ask": "Split brain", "premise": "", "options": {"at-each": {"text": "Each of the three travellers", "belief": ""}, "at-a": {"text": "Only the traveller at A", "belief": ""}, "at-first": {"text": "Only the traveller at B", "belief": ""}, "at-newest": {"text": "Only the traveller at C", "belief": ""}}, "right": ["at-each"]}, "fencing": {"step": "", "ask": "Fencing an old leader", "premise": "", "options": {"refuses": {"text": "A refuses it, and stores nothing", "belief": ""}, "stores": {"text": "A stores it, but never says OK", "belief": ""}, "loses": {"text": "A says OK, but it''s lost later", "belief": ""}, "keeps": {"text": "A says OK, and leads again", "belief": ""}}, "right": ["stores"]}, "retry": {"step": "", "ask": "Retrying without an answer", "premise": "", "options": {"n-0": {"text": "None", "belief": ""}, "n-1": {"text": "One", "belief": ""}, "n-2": {"text": "Two", "belief": ""}, "n-3": {"text": "Three", "belief": ""}}, "right": ["n-2"]}, "mistake": {"step": "", "ask": "Replicas and backups", "premise": "", "options": {"every": {"text": "All three, thanks to C", "belief": ""}, "followers": {"text": "Only the followers", "belief": ""}, "one": {"text": "Only C, which was away", "belief": ""}, "nobody": {"text": "Not one of the three", "belief": ""}}, "right": ["nobody"]}}, "measured": {}}', 1);
INSERT INTO public.item_version VALUES ('FA5PDM', '0ec605c14264037e', '{"item": "form-b", "title": "The ten-question check, form B", "minutes": 0, "steps": [], "questions": {"wait": {"step": "", "ask": "Waiting for an OK", "premise": "", "options": {"ms-630": {"text": "About 630 ms", "belief": ""}, "ms-250": {"text": "About 250 ms", "belief": ""}, "ms-90": {"text": "About 90 ms", "belief": ""}, "ms-30": {"text": "About 30 ms", "belief": ""}}, "right": ["ms-90"]}, "stale": {"step": "", "ask": "Reading from a follower after the OK", "premise": "", "options": {"old": {"text": "The old date, straight from its own copy", "belief": ""}, "new": {"text": "The new date, straight from its own copy", "belief": ""}, "checked": {"text": "The new date, after checking with the others", "belief": ""}, "error": {"text": "An error, saying that its copy is out of date", "belief": ""}}, "right": ["old"]}, "behind": {"step": "", "ask": "Why a follower falls behind", "premise": "", "options": {"c-few": {"text": "C, by a few changes", "belief": ""}, "c-many": {"text": "C, by over a hundred changes", "belief": ""}, "b-few": {"text": "B, by a few changes", "belief": ""}, "b-many": {"text": "B, by over a hundred changes", "belief": ""}}, "right": ["b-many"]}, "loss": {"step": "", "ask": "Writes lost in a failover", "premise": "", "options": {"n-2": {"text": "2", "belief": ""}, "n-5": {"text": "5", "belief": ""}, "n-7": {"text": "7", "belief": ""}, "n-10": {"text": "10", "belief": ""}}, "right": ["n-5"]}, "election": {"step": "", "ask": "Elections after an OK", "premise": "", "options": {"b-gone": {"text": "B leads, and the contract is gone", "belief": ""}, "b-kept": {"text": "B leads, and the contract is kept", "belief": ""}, "d-gone": {"text": "D leads, and the contract is gone", "belief": ""}, "d-kept": {"text": "D leads, and the contract is kept", "belief": ""}}, "right": ["d-kept"]}, "groups": {"step": "", "ask": "Majorities in a split network", "premise": "", "options": {"everywhere": {"text": "Not one of the workers", "belief": ""}, "largest": {"text": "The workers in halls 2 and 3", "belief": ""}, "with-a": {"text": "The workers in halls 1 and 2", "belief": ""}, "nowhere": {"text": "Each of the three workers", "belief": ""}}, "right": ["nowhere"]}, "leaders": {"step": "", "ask": "Split brain", "premise": "", "options": {"at-each": {"text": "Each of the three customers", "belief": ""}, "at-a": {"text": "Only the customer at A", "belief": ""}, "at-newest": {"text": "Only the customer at B", "belief": ""}, "at-first": {"text": "Only the customer at C", "belief": ""}}, "right": ["at-each"]}, "fencing": {"step": "", "ask": "Fencing an old leader", "premise": "", "options": {"keeps": {"text": "A says OK, and leads again", "belief": ""}, "loses": {"text": "A says OK, but it''s lost later", "belief": ""}, "stores": {"text": "A stores it, but never says OK", "belief": ""}, "refuses": {"text": "A refuses it, and stores nothing", "belief": ""}}, "right": ["stores"]}, "retry": {"step": "", "ask": "Retrying without an answer", "premise": "", "options": {"n-4": {"text": "Four", "belief": ""}, "three": {"text": "Three", "belief": ""}, "n-1": {"text": "One", "belief": ""}, "n-0": {"text": "None", "belief": ""}}, "right": ["three"]}, "mistake": {"step": "", "ask": "Replicas and backups", "premise": "", "options": {"one": {"text": "Only A and C, not B", "belief": ""}, "nobody": {"text": "All three servers", "belief": ""}, "followers": {"text": "Only the leader", "belief": ""}, "every": {"text": "Not one of the three", "belief": ""}}, "right": ["nobody"]}}, "measured": {}}', 2);
INSERT INTO public.item_version VALUES ('FA5PDM', '882b0b59b872ae16', '{"item": "lessons/mine", "title": "Mine", "minutes": 5, "steps": ["look", "bet", "recall", "keep"], "questions": {"bet": {"step": "bet", "ask": "When the leader appends a write, how many followers have it?", "premise": "You''re about to send `y=1` to A.", "options": {"none": {"text": "None yet", "belief": ""}, "both": {"text": "Both of them", "belief": "All copies change at the same moment."}}, "right": ["none"]}, "later": {"step": "recall", "ask": "When does a follower have a write?", "premise": "", "options": {"at-once": {"text": "At the same moment as the leader", "belief": "All copies change at the same moment."}, "after": {"text": "One message later than the leader", "belief": ""}}, "right": ["after"]}}, "measured": {"bet": {"run:bet": 0}}}', 3);
INSERT INTO public.item_version VALUES ('FA5PDM', 'a3234c0d695034d43baa4c826d3a49f635c0493904c80da5f47dc931db6b3a4d', '{"item": "lab/copy", "title": "Lab, stage 1: Copy", "minutes": 15, "steps": ["passed"], "questions": {}, "measured": {}}', 4);
INSERT INTO public.item_version VALUES ('YXUANR', '882b0b59b872ae16', '{"item": "lessons/mine", "title": "Mine", "minutes": 5, "steps": ["look", "bet", "recall", "keep"], "questions": {"bet": {"step": "bet", "ask": "When the leader appends a write, how many followers have it?", "premise": "You''re about to send `y=1` to A.", "options": {"none": {"text": "None yet", "belief": ""}, "both": {"text": "Both of them", "belief": "All copies change at the same moment."}}, "right": ["none"]}, "later": {"step": "recall", "ask": "When does a follower have a write?", "premise": "", "options": {"at-once": {"text": "At the same moment as the leader", "belief": "All copies change at the same moment."}, "after": {"text": "One message later than the leader", "belief": ""}}, "right": ["after"]}}, "measured": {"bet": {"run:bet": 0}}}', 1);
INSERT INTO public.item_version VALUES ('YXUANR', 'a3234c0d695034d43baa4c826d3a49f635c0493904c80da5f47dc931db6b3a4d', '{"item": "lab/copy", "title": "Lab, stage 1: Copy", "minutes": 15, "steps": ["passed"], "questions": {}, "measured": {}}', 2);
INSERT INTO public.item_version VALUES ('YXUANR', 'b6663bdfd1cb574e', '{"item": "practice/ok-wait-7-8", "title": "Practice: How long does the OK wait? (7-8)", "minutes": 2, "steps": ["q7", "q8"], "questions": {"q7": {"step": "q7", "ask": "You write `x=1`. When does the `OK` come?", "premise": "A says `OK` only once all four followers have the write. Its messages take 1.2 s to B, 1 s to C, 1.4 s to D and 900 ms to E, and the replies take as long. B and C are down. Nothing else takes any time.", "options": {"a": {"text": "After 1.8 s", "belief": ""}, "b": {"text": "After 2 s", "belief": ""}, "c": {"text": "After 2.4 s", "belief": ""}, "d": {"text": "It doesn''t come", "belief": ""}}, "right": ["d"]}, "q8": {"step": "q8", "ask": "You write `x=1`. When does the `OK` come?", "premise": "A says `OK` only once any one follower has the write. Its messages take 1.1 s to B, 400 ms to C, 500 ms to D and 900 ms to E, and the replies take as long. Nothing else takes any time.", "options": {"a": {"text": "After 800 ms", "belief": ""}, "b": {"text": "After 1 s", "belief": ""}, "c": {"text": "After 1.8 s", "belief": ""}, "d": {"text": "After 2.2 s", "belief": "One slow replica always slows everything down."}}, "right": ["a"]}}, "measured": {"q7": {"run:q7-1": 4000000}, "q8": {"run:q8-1": 800000}}}', 3);
INSERT INTO public.item_version VALUES ('CP7MZM', 'a3234c0d695034d43baa4c826d3a49f635c0493904c80da5f47dc931db6b3a4d', '{"item": "lab/copy", "title": "Lab, stage 1: Copy", "minutes": 15, "steps": ["passed"], "questions": {}, "measured": {}}', 1);


--
-- Data for Name: owner; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.owner VALUES ('68383824399cc1d85086ead9ab7d0979f28837c17e18420713382e35c46f3d80-compare', 1798884327097749, 1798884327.0977492);
INSERT INTO public.owner VALUES ('5241bcaa04faabf3e4ad41712ce9942b9e072fd87ada7b5bcd68d3b2a3629f6a', 1798884327162657, 1798884327.1626573);
INSERT INTO public.owner VALUES ('054ec907f9163bc910ee6145bc9a33fcdb13054bd364265172bd6615b94fe0fc-case', 1798884327172570, 1798884327.1725702);
INSERT INTO public.owner VALUES ('53958d0988e393ce9f23a07d6ee4573320fd42e947d3cca5e5b2539f61922862-lesson', 1798884327271656, 1798884327.2716565);
INSERT INTO public.owner VALUES ('V227Z', 1798884339462592, 1798884339.462592);
INSERT INTO public.owner VALUES ('RYQGD', 1798884342079570, 1798884342.0795708);


--
-- Data for Name: progress; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.progress VALUES ('C3ELA8J9', 1798884349.8606327, '{"version":1,"steps":{"one-writer/alone@3":{"done":true,"tries":0,"hints":1,"prediction":null,"seen":1,"at":1798884016144},"one-writer/copy@3":{"done":true,"tries":0,"hints":1,"prediction":null,"seen":1,"at":1798884016571},"one-writer/meet@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884017371},"one-writer/bet@3":{"done":true,"tries":1,"hints":0,"prediction":"\"stored\"","seen":1,"at":1798884017773},"one-writer/roles@3":{"done":true,"tries":0,"hints":0,"prediction":"\"sends\"","seen":1,"at":1798884018190},"one-writer/read@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884018408},"one-writer/check@3":{"done":true,"tries":2,"hints":0,"prediction":null,"seen":1,"at":1798884018540},"one-writer/keep@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884018635},"the-log/twice@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884019512},"the-log/pause@3":{"done":true,"tries":1,"hints":0,"prediction":"\"stays\"","seen":1,"at":1798884019946},"the-log/order@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884020147},"the-log/recall@3":{"done":true,"tries":3,"hints":0,"prediction":null,"seen":1,"at":1798884020352},"the-log/task@3":{"done":true,"tries":0,"hints":1,"prediction":null,"seen":1,"at":1798884020715},"the-log/keep@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884021013},"what-ok-promises/all@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884021850},"what-ok-promises/race@3":{"done":true,"tries":1,"hints":0,"prediction":"\"first\"","seen":1,"at":1798884022221},"what-ok-promises/four@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884022429},"what-ok-promises/recall@3":{"done":true,"tries":1,"hints":0,"prediction":null,"seen":1,"at":1798884022675},"what-ok-promises/count@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884023206},"what-ok-promises/task@3":{"done":true,"tries":0,"hints":1,"prediction":null,"seen":1,"at":1798884023644},"what-ok-promises/keep@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884023804},"lag/moved@4":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884024515},"lost-after-ok/orders@5":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884025149},"my-own-write/mine@4":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884026110},"dead-or-quiet/night@4":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884027233},"failover/night@5":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884027940},"outage/automatic@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884028627},"who-wins/vote@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884029594},"elections/vote@5":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884030356},"split-brain/cut@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884030914},"make-sure-its-dead/promote@2":{"done":true,"tries":0,"hints":0,"prediction":"\"lost\"","seen":1,"at":1798884032129},"old-leader-returns/tail@4":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884032787},"partitions/cut@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884033612},"safe-retries/bet@2":{"done":true,"tries":1,"hints":0,"prediction":"\"undone\"","seen":1,"at":1798884034413},"real-systems/night@1":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884036669},"new-replica/join@1":{"done":true,"tries":0,"hints":0,"prediction":"\"snapshot\"","seen":1,"at":1798884038199},"scaling-reads/sale@1":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884039331},"sharding/full@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884042532},"fresh-reads/setup@4":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884044468},"whole-region/dark@2":{"done":true,"tries":1,"hints":0,"prediction":"\"safe\"","seen":1,"at":1798884045739},"one-many-none/far@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884047202},"what-travels/bet@1":{"done":true,"tries":1,"hints":0,"prediction":"\"same\"","seen":1,"at":1798884048257},"search-index/order@1":{"done":true,"tries":1,"hints":0,"prediction":"\"both-old\"","seen":1,"at":1798884050137},"mine/look@1":{"done":true,"tries":0,"hints":1,"prediction":null,"seen":1,"at":1798884051353},"sync-or-async/say@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884052334},"sync-or-async/bet@3":{"done":true,"tries":1,"hints":0,"prediction":"\"mean\"","seen":1,"at":1798884053244},"sync-or-async/loss@3":{"done":true,"tries":1,"hints":0,"prediction":"\"none\"","seen":1,"at":1798884054973},"sync-or-async/answer@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884055763},"sync-or-async/moment@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884061291},"sync-or-async/hidden@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884061758},"sync-or-async/more@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884062079},"two-leaders/two@1":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1798884066283},"mine/bet@1":{"done":true,"tries":0,"hints":0,"prediction":"\"none\"","seen":1,"at":1798884086137},"mine/recall@1":{"done":false,"tries":1,"hints":0,"prediction":null,"seen":1,"at":1798884125948}},"quizzes":{"one-writer/check@3#find":{"stage":0,"due":1798970418540,"correct":"write","whys":{"first":"Any node can be the leader. A could hand that role to C.","any":"That''s how the airport ended up with two gates for one plane.","write":"That''s the difference: the `leader` accepts writes, and a `follower` refuses them.","silence":"Followers answer reads too. B just answered two of them."}},"the-log/recall@3#hour-away":{"stage":0,"due":1798970420352,"correct":"missing","whys":{"newest":"Then its log would have a hole, and it would no longer match the leader''s.","others":"Followers don''t compare their data with each other. Each one just replays the leader''s log.","any":"Older writes would then overwrite newer ones. A wrong order is how Ann''s door ended up open.","missing":"It replays them, as C did after its pause. If the `leader` no longer has them, the follower needs a fresh copy of all the data."}},"what-ok-promises/recall@3#who-decides":{"stage":0,"due":1798970422675,"correct":"third","whys":{"first":"The leader and one follower are two of seven. A majority is four.","third":"The `leader` and three followers are four of seven.","mean":"There''s no average. The leader counts copies until it has enough.","last":"The leader doesn''t need all seven nodes. The slowest could even be broken."}},"sync-or-async/more@3#p99":{"stage":0,"due":1798970462204,"correct":"all","whys":{"all":"That''s also why writes stop if the slow node dies.","quorum":"Quorum waits for the fastest three of the five, so the slow one doesn''t matter.","each":"A slow node only slows a write down if the leader waits for it."}}},"drills":{"sync-or-async":{"score":1,"of":6,"at":1798884069285,"times":1,"missed":["likes","loss","number","stops","system"]}},"challenges":{"two-leaders@1":{"best":2,"at":1798884066299}},"cases":{"bank-transfers":{"levels":{"ask":"junior","choose":"senior","predict":"staff","fail":"junior","operate":"senior"},"at":1798884081308,"times":1}},"plans":{"interview":{"date":"2027-01-09","at":1798884067814,"day":"2027-01-02","share":["question/explain-leader-follower","question/sync-or-async","question/give-read-your-writes","question/handle-failover","question/prevent-split-brain","question/write-heavy","question/diagnose-lag"],"minutes":120,"level":null,"stack":null}},"lab":{"1":{"code":"# My own – “first” try\nclass Replica(Node):\n    def on_start(self):\n        self.early = {}\n\n    def on_write(self, request):\n        self.log.append(Entry(self.epoch, request.key, request.value))\n        for name in self.others:\n            self.send(name, \"copy\", at=len(self.log) - 1, entry=self.log[-1])\n        self.ok(request)\n\n    def on_copy(self, sender, at, entry):\n        self.early[at] = entry\n        while len(self.log) in self.early:\n            self.log.append(self.early.pop(len(self.log)))\n","passed":true,"hints":1,"at":1798884099810}},"practice":{"ok-wait-1":{"answer":"a","streak":0,"at":1798884100914,"text":"After 600 ms","hard":true,"mastered":false},"ok-wait-2":{"answer":"b","streak":1,"at":1798884101831,"text":"After 800 ms","hard":false,"mastered":false}}}');


--
-- Data for Name: room; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.room VALUES ('53958d0988e393ce9f23a07d6ee4573320fd42e947d3cca5e5b2539f61922862-lesson', '{"seed": null, "settings": {}, "scenario": null, "lesson": "mine", "step": "bet", "place": null, "memory": {"answers": {"bet": "none"}, "measured": {}, "hints": {"look": 1}, "reached": ["look"], "shown": ["look"], "runs": [], "items": {}, "values": {}, "finished": ["look"], "revision": "882b0b59b872ae16", "digests": {"question:bet": "40a89571"}}, "kept": {"mine": {"answers": {"bet": "none"}, "measured": {"bet": {"run:bet": 0}}, "hints": {"look": 1}, "reached": ["look"], "shown": ["look"], "runs": ["bet"], "items": {}, "values": {}, "finished": ["look", "bet"], "revision": "882b0b59b872ae16", "digests": {"question:bet": "40a89571"}, "step": "bet", "position": 1}}, "lanes": [], "file": null, "language": null, "version": 1, "case": null, "client_names": null, "what_if": null, "presented_by": null}', 20, 0, 1798884328.2310255, 1);
INSERT INTO public.room VALUES ('5241bcaa04faabf3e4ad41712ce9942b9e072fd87ada7b5bcd68d3b2a3629f6a', '{"seed": null, "settings": {"discovery": "connections", "staggered-timeouts": true, "pre-vote": true, "leader-wait": 60000000, "send-delay": 500000}, "scenario": "calm-start", "lesson": null, "step": null, "place": null, "memory": {}, "kept": {}, "lanes": [], "file": null, "language": null, "version": 1, "case": null, "client_names": null, "what_if": null, "presented_by": null}', 20, 0, 1798884339.2589777, 2);
INSERT INTO public.room VALUES ('68383824399cc1d85086ead9ab7d0979f28837c17e18420713382e35c46f3d80-compare', '{"seed": null, "settings": {}, "scenario": null, "lesson": null, "step": null, "place": null, "memory": {}, "kept": {}, "lanes": [{"replication": "async"}, {"replication": "sync"}], "file": null, "language": null, "version": 1, "case": null, "client_names": null, "what_if": null, "presented_by": null}', 20, 0, 1798884327.8915164, 1);
INSERT INTO public.room VALUES ('054ec907f9163bc910ee6145bc9a33fcdb13054bd364265172bd6615b94fe0fc-case', '{"seed": null, "settings": {}, "scenario": null, "lesson": null, "step": null, "place": null, "memory": {}, "kept": {}, "lanes": [], "file": null, "language": null, "version": 1, "case": {"request": {"case": "my-case", "part": "break", "design": {"mode": "alone"}, "step": null, "probe": null, "finish": true, "trial": null}, "carried": {}}, "client_names": null, "what_if": null, "presented_by": null}', 10, 0, 1798884328.1606863, 1);


--
-- Data for Name: schema_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.schema_version VALUES (8);


--
-- Data for Name: secret; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.secret VALUES ('\x0821430b617b4d2b8afc4d77eb6ccce21f24de2cacaeb7722ec3653ec6db2cdd');


--
-- Data for Name: student; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.student VALUES ('FA5PDM', 3, 'bea8c982a9c985623d7dfd670a67765d933c0d5ab1922baaaf8f29794a626f43', 'Only joined', 1798884345.44801, '', 0);
INSERT INTO public.student VALUES ('FA5PDM', 2, '5b28369445089a212d9bd9e4b9982c5d1f6c5f6dfcc62be246e58027b1072fca', 'Begun', 1798884345.9311168, '', 0);
INSERT INTO public.student VALUES ('FA5PDM', 1, '5850e9ed5aabff631e78e04a42c6c3ddff91afecdfb1309eeb1b138ac1c1e7c7', 'Finished', 1798884346.0380392, '', 0);
INSERT INTO public.student VALUES ('YXUANR', 1, '19ffa34779f0ae3c5c0549b315fdb61079a040e6db84eef14ba85ffb956173dc', 'Late', 1798884349.5236275, 'b34f9e89f580a5350a4e7137cc37fb8513f56877c2375efd6d84876f693b36d1 ', 0);
INSERT INTO public.student VALUES ('CP7MZM', 1, '2ef15f54020bb7d5c24641983443cdf76cddefcd7b97a2708faf159930371112', 's100', 1798884349.7184596, '', 0);
INSERT INTO public.student VALUES ('CP7MZM', 2, '100e6d0800042329a8e756a7ef2f82739a2346ebef69f018d2ae9d4bc7f4b5fd', 's100', 1798884349.7527058, '', 1);


--
-- Data for Name: student_answer; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.student_answer VALUES ('FA5PDM', 1, 'before', 'wait', '0ec605c14264037e', 'ms-630', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 1, 'before', 'stale', '0ec605c14264037e', 'old', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 1, 'before', 'behind', '0ec605c14264037e', 'c-few', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 1, 'before', 'loss', '0ec605c14264037e', 'n-2', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 1, 'before', 'election', '0ec605c14264037e', 'b-gone', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 1, 'before', 'groups', '0ec605c14264037e', 'everywhere', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 1, 'before', 'leaders', '0ec605c14264037e', 'at-each', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 1, 'before', 'fencing', '0ec605c14264037e', 'keeps', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 1, 'before', 'retry', '0ec605c14264037e', 'n-4', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 1, 'before', 'mistake', '0ec605c14264037e', 'one', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 1, 'lessons/mine', 'bet', '882b0b59b872ae16', 'none', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 1, 'lessons/mine', 'later', '882b0b59b872ae16', 'at-once', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 2, 'before', 'wait', '198153d738c84f6f', 'ms-20', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 2, 'before', 'stale', '198153d738c84f6f', 'new', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 2, 'before', 'behind', '198153d738c84f6f', 'c-few', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 2, 'before', 'loss', '198153d738c84f6f', 'n-9', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 2, 'before', 'election', '198153d738c84f6f', 'c-kept', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 2, 'before', 'groups', '198153d738c84f6f', 'with-a', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 2, 'before', 'leaders', '198153d738c84f6f', 'at-each', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 2, 'before', 'fencing', '198153d738c84f6f', 'refuses', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 2, 'before', 'retry', '198153d738c84f6f', 'n-0', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 2, 'before', 'mistake', '198153d738c84f6f', 'every', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 2, 'lessons/mine', 'bet', '882b0b59b872ae16', 'both', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 2, 'lessons/mine', 'later', '882b0b59b872ae16', 'after', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 1, 'after', 'wait', '198153d738c84f6f', 'ms-20', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 1, 'after', 'stale', '198153d738c84f6f', 'new', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 1, 'after', 'behind', '198153d738c84f6f', 'c-few', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 1, 'after', 'loss', '198153d738c84f6f', 'n-9', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 1, 'after', 'election', '198153d738c84f6f', 'c-kept', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 1, 'after', 'groups', '198153d738c84f6f', 'with-a', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 1, 'after', 'leaders', '198153d738c84f6f', 'at-each', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 1, 'after', 'fencing', '198153d738c84f6f', 'refuses', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 1, 'after', 'retry', '198153d738c84f6f', 'n-0', 1);
INSERT INTO public.student_answer VALUES ('FA5PDM', 1, 'after', 'mistake', '198153d738c84f6f', 'every', 1);
INSERT INTO public.student_answer VALUES ('YXUANR', 1, 'lessons/mine', 'bet', '882b0b59b872ae16', 'both', 1);
INSERT INTO public.student_answer VALUES ('YXUANR', 1, 'lessons/mine', 'later', '882b0b59b872ae16', 'after', 1);
INSERT INTO public.student_answer VALUES ('YXUANR', 1, 'practice/ok-wait-7-8', 'q7', 'b6663bdfd1cb574e', 'a', 1);


--
-- Data for Name: student_steps; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.student_steps VALUES ('FA5PDM', 1, 'lessons/mine', 'look bet recall keep', 1798884345.7746372);
INSERT INTO public.student_steps VALUES ('FA5PDM', 2, 'lessons/mine', 'look', 1798884345.9311168);
INSERT INTO public.student_steps VALUES ('FA5PDM', 1, 'lab/copy', 'passed', 1798884345.9709716);
INSERT INTO public.student_steps VALUES ('YXUANR', 1, 'lab/copy', 'passed', 1798884346.1630335);
INSERT INTO public.student_steps VALUES ('YXUANR', 1, 'lessons/mine', 'bet', 1798884349.4865925);
INSERT INTO public.student_steps VALUES ('CP7MZM', 1, 'lab/copy', 'passed', 1798884349.7184596);


--
-- Name: answer answer_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.answer
    ADD CONSTRAINT answer_pkey PRIMARY KEY (hall, vote, round, phone);


--
-- Name: branch branch_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.branch
    ADD CONSTRAINT branch_pkey PRIMARY KEY (room, number);


--
-- Name: command command_pkey1; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.command
    ADD CONSTRAINT command_pkey1 PRIMARY KEY (room, branch, "position");


--
-- Name: hall hall_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.hall
    ADD CONSTRAINT hall_pkey PRIMARY KEY (code);


--
-- Name: homework homework_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.homework
    ADD CONSTRAINT homework_pkey PRIMARY KEY (code);


--
-- Name: item_version item_version_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.item_version
    ADD CONSTRAINT item_version_pkey PRIMARY KEY (homework, revision);


--
-- Name: owner owner_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.owner
    ADD CONSTRAINT owner_pkey PRIMARY KEY (name);


--
-- Name: progress progress_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.progress
    ADD CONSTRAINT progress_pkey PRIMARY KEY (code);


--
-- Name: room room_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.room
    ADD CONSTRAINT room_pkey PRIMARY KEY (key);


--
-- Name: student_answer student_answer_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.student_answer
    ADD CONSTRAINT student_answer_pkey PRIMARY KEY (homework, student, item, question);


--
-- Name: student student_key_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.student
    ADD CONSTRAINT student_key_key UNIQUE (key);


--
-- Name: student student_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.student
    ADD CONSTRAINT student_pkey PRIMARY KEY (homework, number);


--
-- Name: student_steps student_steps_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.student_steps
    ADD CONSTRAINT student_steps_pkey PRIMARY KEY (homework, student, item);


--
-- Name: hall_by_use; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX hall_by_use ON public.hall USING btree (used_at);


--
-- Name: hall_of_speaker; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX hall_of_speaker ON public.hall USING btree (speaker, source);


--
-- Name: one_secret; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX one_secret ON public.secret USING btree (((value IS NULL)));


--
-- Name: answer answer_hall_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.answer
    ADD CONSTRAINT answer_hall_fkey FOREIGN KEY (hall) REFERENCES public.hall(code) ON DELETE CASCADE;


--
-- Name: branch branch_room_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.branch
    ADD CONSTRAINT branch_room_fkey FOREIGN KEY (room) REFERENCES public.room(key) ON DELETE CASCADE;


--
-- Name: command command_room_fkey1; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.command
    ADD CONSTRAINT command_room_fkey1 FOREIGN KEY (room) REFERENCES public.room(key) ON DELETE CASCADE;


--
-- Name: item_version item_version_homework_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.item_version
    ADD CONSTRAINT item_version_homework_fkey FOREIGN KEY (homework) REFERENCES public.homework(code) ON DELETE CASCADE;


--
-- Name: student_answer student_answer_homework_student_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.student_answer
    ADD CONSTRAINT student_answer_homework_student_fkey FOREIGN KEY (homework, student) REFERENCES public.student(homework, number) ON DELETE CASCADE;


--
-- Name: student student_homework_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.student
    ADD CONSTRAINT student_homework_fkey FOREIGN KEY (homework) REFERENCES public.homework(code) ON DELETE CASCADE;


--
-- Name: student_steps student_steps_homework_student_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.student_steps
    ADD CONSTRAINT student_steps_homework_student_fkey FOREIGN KEY (homework, student) REFERENCES public.student(homework, number) ON DELETE CASCADE;


--
-- PostgreSQL database dump complete
--


