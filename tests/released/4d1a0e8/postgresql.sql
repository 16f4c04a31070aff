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

INSERT INTO public.answer VALUES ('DXM93', 6, 1, '219d850dff0932dde3ec', 1);
INSERT INTO public.answer VALUES ('DXM93', 6, 1, '6df78388fa4c990dc9ba', 2);
INSERT INTO public.answer VALUES ('DXM93', 6, 1, '9d37320f047204f480a0', 2);
INSERT INTO public.answer VALUES ('DXM93', 15, 1, '219d850dff0932dde3ec', 2);
INSERT INTO public.answer VALUES ('DXM93', 15, 1, '6df78388fa4c990dc9ba', 1);
INSERT INTO public.answer VALUES ('DWBP9', 6, 1, '7d656580b5f263855300', 1);
INSERT INTO public.answer VALUES ('DWBP9', 6, 1, 'c7418fd1d91e82a1e951', 2);
INSERT INTO public.answer VALUES ('DWBP9', 6, 1, 'a207e8d8ee476f0b0bfb', 2);
INSERT INTO public.answer VALUES ('DWBP9', 15, 1, '7d656580b5f263855300', 2);
INSERT INTO public.answer VALUES ('DWBP9', 15, 1, 'c7418fd1d91e82a1e951', 1);


--
-- Data for Name: branch; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.branch VALUES ('20cd95bc525423a41790ab4ccd7eca0fef915c23338638a6064fbe5e7263181d', 1, 'main', NULL, 0, 325, 20245204);
INSERT INTO public.branch VALUES ('20cd95bc525423a41790ab4ccd7eca0fef915c23338638a6064fbe5e7263181d', 2, 'partition A client 1 | B C client 2', 1, 1500000, 395, 21244005);
INSERT INTO public.branch VALUES ('b23cfabdf2229504b58cb7e7b292e8c2c3937cc4e9f8aa0032c7b2fecaea9139-lesson', 1, 'main', NULL, 0, 66, 286575);
INSERT INTO public.branch VALUES ('a5630a0c9543bee9bbe0fa912e383eff9d201a00912b2968847addfc8019959a-case', 1, 'main', NULL, 0, 1910, 9235733);
INSERT INTO public.branch VALUES ('fc3d161b2930919f0d1ced88bca903f67d578252ccea60f39d15ee41ecbd9b6d-compare', 1, 'main', NULL, 0, 274, 4428994);


--
-- Data for Name: command; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.command VALUES ('20cd95bc525423a41790ab4ccd7eca0fef915c23338638a6064fbe5e7263181d', 1, 1, 1201205, 'write x 2');
INSERT INTO public.command VALUES ('fc3d161b2930919f0d1ced88bca903f67d578252ccea60f39d15ee41ecbd9b6d-compare', 1, 1, 31945, 'write x 1');
INSERT INTO public.command VALUES ('b23cfabdf2229504b58cb7e7b292e8c2c3937cc4e9f8aa0032c7b2fecaea9139-lesson', 1, 1, 0, 'lesson run bet');
INSERT INTO public.command VALUES ('20cd95bc525423a41790ab4ccd7eca0fef915c23338638a6064fbe5e7263181d', 1, 2, 3995591, 'kill leader');
INSERT INTO public.command VALUES ('20cd95bc525423a41790ab4ccd7eca0fef915c23338638a6064fbe5e7263181d', 1, 3, 16555548, 'write x 3');
INSERT INTO public.command VALUES ('20cd95bc525423a41790ab4ccd7eca0fef915c23338638a6064fbe5e7263181d', 2, 1, 1500000, 'partition A client 1 | B C client 2');
INSERT INTO public.command VALUES ('20cd95bc525423a41790ab4ccd7eca0fef915c23338638a6064fbe5e7263181d', 2, 2, 1500000, 'write z 9 to A');
INSERT INTO public.command VALUES ('20cd95bc525423a41790ab4ccd7eca0fef915c23338638a6064fbe5e7263181d', 2, 3, 14968833, 'heal');


--
-- Data for Name: hall; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.hall VALUES ('DXM93', '33253833e12cdc16142ae9aa0b56dd139ef3d41f47552685d21ea7490833efaf', '68fe6f52681949e36cbea9aded84c67842d63ab2f35fd4013bd1fc5fdaec5525', '{"title": "Every kind of item \u2013 Woche 3", "minutes": 45, "entries": [{"item": {"kind": "lesson", "name": "lost-after-ok", "steps": ["orders", "bet"], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "The OK that didn''t last", "minutes": 8, "notes": "Ask for <hands> first.\nThen \u201cwhy?\u201d", "line": 6}, {"item": {"kind": "scenario", "name": "", "steps": [], "text": "version: 1\ntitle: The power cut\nsettings: { replication: async }\nscript: [cut A B, cut A C, write x 2, wait until last_write.ok, stop, kill A, wait until leader != none]\npredict:\n  ask: A is about to die. How many writes will be lost?\n  measure: { probe: lost }\n  options:\n    - { id: none, text: None, match: x == 0, why: Only A had x=2. }\n    - { id: one, text: One, match: x == 1 }\n", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "The power cut", "minutes": 4, "notes": "", "line": 12}, {"item": {"kind": "join", "name": "", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "How to vote", "minutes": 2, "notes": "", "line": 24}, {"item": {"kind": "lesson", "name": "one-writer", "steps": ["meet"], "text": "", "language": "de", "options": [], "answer": "", "why": "", "votes": []}, "title": "Einer schreibt, viele haben Kopien", "minutes": 1, "notes": "", "line": 25}, {"item": {"kind": "question", "name": "my-question", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "My question", "minutes": 14, "notes": "", "line": 27}, {"item": {"kind": "scenario", "name": "quorum-survives", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "With a quorum, a dead leader costs no data", "minutes": 4, "notes": "", "line": 28}, {"item": {"kind": "link", "name": "", "steps": [], "text": "/play?v=1&seed=7&do=1000:write+x+1;2500:kill+A&end=4000", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "A shared run", "minutes": 3, "notes": "", "line": 29}, {"item": {"kind": "compare", "name": "", "steps": [], "text": "scenario=power-failure&runs=async,quorum", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "Async and Quorum, side by side", "minutes": 4, "notes": "", "line": 30}, {"item": {"kind": "story", "name": "leader-dies", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "The leader dies, default settings", "minutes": 5, "notes": "", "line": 31}, {"item": {"kind": "playground", "name": "", "steps": [], "text": "/play?v=1&seed=7&set=nodes:5", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "Playground", "minutes": 5, "notes": "", "line": 32}, {"item": {"kind": "slide", "name": "", "steps": [], "text": "# Two ways to say OK\n\n- **Async**: at once", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "Two ways to say OK", "minutes": 2, "notes": "", "line": 33}, {"item": {"kind": "poll", "name": "", "steps": [], "text": "Five nodes. How many can fail?", "language": null, "options": ["One", "Two", "Three"], "answer": "Two", "why": "The other three are a majority.", "votes": []}, "title": "Five nodes. How many can fail?", "minutes": 2, "notes": "", "line": 37}, {"item": {"kind": "pdf", "name": "talk.pdf", "steps": [], "text": "0460bae86dc0dddf 1 2", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "talk.pdf, pages 1\u20132", "minutes": 2, "notes": "", "line": 41}, {"item": {"kind": "lesson", "name": "ok-wait-17", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "How long does the OK wait?", "minutes": 5, "notes": "", "line": 42}, {"item": {"kind": "try", "name": "sync-or-async", "steps": [], "text": "kafka", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "Sync or async?", "minutes": 4, "notes": "", "line": 43}, {"item": {"kind": "end", "name": "", "steps": [], "text": "Count the copies.", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "The end", "minutes": 1, "notes": "", "line": 45}], "about": "Two votes, and one item of each other kind.", "terms": ""}', '{"position": {"number": 16, "item": 1, "slide": "run/ask/bet", "vote": "1/bet/2", "is_asking": true, "is_told": false, "last_told": null, "is_blank": false, "shows_join": false, "is_what_if": false, "is_ended": true, "live_item": null, "address": null, "played_ms": 0, "live_number": 0, "what_if_us": null, "what_if_side": "", "runs": {"0/orders/run/orders/0": {"part": "The OK that didn''t last", "title": "Replay them: The last two seconds", "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8&end=2540&digest=a34faa"}, "0/bet/run/crash/0": {"part": "The OK that didn''t last", "title": "A is about to lose its power and its network. You''ll make B the new `leader`. Which orders will be missing?", "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8;2540:cut+A+B;2540:cut+A+C;2540:cut+A+client+1;2540:kill+A;3940:promote+freshest&end=5990&digest=538bad"}}}, "clock": {"seconds": 4.172740459442139, "since": null, "is_paused": false}, "votes": {"0/bet/4": {"id": 6, "question": "A is about to lose its power and its network. You''ll make B the new `leader`. Which orders will be missing?", "options": ["None. All eight got their `OK`.", "None. A has already sent all eight.", "The last three, from `x=6` to `x=8`.", "The last five, from `x=4` to `x=8`."], "right": [3], "rounds": [[2, 5, 0, 0]], "is_open": false, "offers_second": true, "asks_for_hands": false, "picked": null, "picture": {"kind": "cluster", "recording": "e92b0dddc291337bfc222726", "is_plain": true, "topics": ["what-ok-promises", "lag", "acknowledged-write", "recovery-point"], "focus": {"targets": [], "dim": true, "logs": "columns", "entries": 8, "gauge": "none", "shows": [], "values": []}, "history": "722f1bf233acbf8d3f4b5c3b"}, "happened": "Eight customers were told `OK`, but 3 of their orders are `lost`. Nobody gets an error.", "why": ["`OK` only meant that A had the order. At that moment, nobody else did.", "A had sent them, but a message can still get lost on the way.", "", "C is missing five, but one copy on the new `leader` is enough. The other nodes copy from it."], "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8;2540:cut+A+B;2540:cut+A+C;2540:cut+A+client+1;2540:kill+A;3940:promote+freshest&end=5990&digest=538bad", "premise": ""}, "1/bet/2": {"id": 15, "question": "A is about to die. How many writes will be lost?", "options": ["None", "One"], "right": [2], "rounds": [[4, 1]], "is_open": true, "offers_second": true, "asks_for_hands": false, "picked": null, "picture": {"kind": "cluster", "recording": "2c1c232d2fcd4a9b9ca6e4ff", "is_plain": true, "history": "51a38c0c52194648b72c1e82"}, "happened": "", "why": [], "link": null, "premise": ""}}}', 1, 1799102144.452936);
INSERT INTO public.hall VALUES ('DWBP9', '4d2f10ae5348f9b2f57d787648cbc3872f9858633c5c78be519de5620c31c95f', '68fe6f52681949e36cbea9aded84c67842d63ab2f35fd4013bd1fc5fdaec5525', '{"title": "Every kind of item \u2013 Woche 3", "minutes": 45, "entries": [{"item": {"kind": "lesson", "name": "lost-after-ok", "steps": ["orders", "bet"], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "The OK that didn''t last", "minutes": 8, "notes": "Ask for <hands> first.\nThen \u201cwhy?\u201d", "line": 6}, {"item": {"kind": "scenario", "name": "", "steps": [], "text": "version: 1\ntitle: The power cut\nsettings: { replication: async }\nscript: [cut A B, cut A C, write x 2, wait until last_write.ok, stop, kill A, wait until leader != none]\npredict:\n  ask: A is about to die. How many writes will be lost?\n  measure: { probe: lost }\n  options:\n    - { id: none, text: None, match: x == 0, why: Only A had x=2. }\n    - { id: one, text: One, match: x == 1 }\n", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "The power cut", "minutes": 4, "notes": "", "line": 12}, {"item": {"kind": "join", "name": "", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "How to vote", "minutes": 2, "notes": "", "line": 24}, {"item": {"kind": "lesson", "name": "one-writer", "steps": ["meet"], "text": "", "language": "de", "options": [], "answer": "", "why": "", "votes": []}, "title": "Einer schreibt, viele haben Kopien", "minutes": 1, "notes": "", "line": 25}, {"item": {"kind": "question", "name": "my-question", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "My question", "minutes": 14, "notes": "", "line": 27}, {"item": {"kind": "scenario", "name": "quorum-survives", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "With a quorum, a dead leader costs no data", "minutes": 4, "notes": "", "line": 28}, {"item": {"kind": "link", "name": "", "steps": [], "text": "/play?v=1&seed=7&do=1000:write+x+1;2500:kill+A&end=4000", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "A shared run", "minutes": 3, "notes": "", "line": 29}, {"item": {"kind": "compare", "name": "", "steps": [], "text": "scenario=power-failure&runs=async,quorum", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "Async and Quorum, side by side", "minutes": 4, "notes": "", "line": 30}, {"item": {"kind": "story", "name": "leader-dies", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "The leader dies, default settings", "minutes": 5, "notes": "", "line": 31}, {"item": {"kind": "playground", "name": "", "steps": [], "text": "/play?v=1&seed=7&set=nodes:5", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "Playground", "minutes": 5, "notes": "", "line": 32}, {"item": {"kind": "slide", "name": "", "steps": [], "text": "# Two ways to say OK\n\n- **Async**: at once", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "Two ways to say OK", "minutes": 2, "notes": "", "line": 33}, {"item": {"kind": "poll", "name": "", "steps": [], "text": "Five nodes. How many can fail?", "language": null, "options": ["One", "Two", "Three"], "answer": "Two", "why": "The other three are a majority.", "votes": []}, "title": "Five nodes. How many can fail?", "minutes": 2, "notes": "", "line": 37}, {"item": {"kind": "pdf", "name": "talk.pdf", "steps": [], "text": "0460bae86dc0dddf 1 2", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "talk.pdf, pages 1\u20132", "minutes": 2, "notes": "", "line": 41}, {"item": {"kind": "lesson", "name": "ok-wait-17", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "How long does the OK wait?", "minutes": 5, "notes": "", "line": 42}, {"item": {"kind": "try", "name": "sync-or-async", "steps": [], "text": "kafka", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "Sync or async?", "minutes": 4, "notes": "", "line": 43}, {"item": {"kind": "end", "name": "", "steps": [], "text": "Count the copies.", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "The end", "minutes": 1, "notes": "", "line": 45}], "about": "Two votes, and one item of each other kind.", "terms": ""}', '{"position": {"number": 15, "item": 1, "slide": "run/ask/bet", "vote": "1/bet/2", "is_asking": true, "is_told": false, "last_told": null, "is_blank": false, "shows_join": false, "is_what_if": false, "is_ended": false, "live_item": null, "address": null, "played_ms": 0, "live_number": 0, "what_if_us": null, "what_if_side": "", "runs": {"0/orders/run/orders/0": {"part": "The OK that didn''t last", "title": "Replay them: The last two seconds", "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8&end=2540&digest=a34faa"}, "0/bet/run/crash/0": {"part": "The OK that didn''t last", "title": "A is about to lose its power and its network. You''ll make B the new `leader`. Which orders will be missing?", "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8;2540:cut+A+B;2540:cut+A+C;2540:cut+A+client+1;2540:kill+A;3940:promote+freshest&end=5990&digest=538bad"}}}, "clock": {"seconds": 0.0, "since": 1799102144.5346658, "is_paused": false}, "votes": {"0/bet/4": {"id": 6, "question": "A is about to lose its power and its network. You''ll make B the new `leader`. Which orders will be missing?", "options": ["None. All eight got their `OK`.", "None. A has already sent all eight.", "The last three, from `x=6` to `x=8`.", "The last five, from `x=4` to `x=8`."], "right": [3], "rounds": [[2, 5, 0, 0]], "is_open": false, "offers_second": true, "asks_for_hands": false, "picked": null, "picture": {"kind": "cluster", "recording": "e92b0dddc291337bfc222726", "is_plain": true, "topics": ["what-ok-promises", "lag", "acknowledged-write", "recovery-point"], "focus": {"targets": [], "dim": true, "logs": "columns", "entries": 8, "gauge": "none", "shows": [], "values": []}, "history": "722f1bf233acbf8d3f4b5c3b"}, "happened": "Eight customers were told `OK`, but 3 of their orders are `lost`. Nobody gets an error.", "why": ["`OK` only meant that A had the order. At that moment, nobody else did.", "A had sent them, but a message can still get lost on the way.", "", "C is missing five, but one copy on the new `leader` is enough. The other nodes copy from it."], "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8;2540:cut+A+B;2540:cut+A+C;2540:cut+A+client+1;2540:kill+A;3940:promote+freshest&end=5990&digest=538bad", "premise": ""}, "1/bet/2": {"id": 15, "question": "A is about to die. How many writes will be lost?", "options": ["None", "One"], "right": [2], "rounds": [[4, 1]], "is_open": true, "offers_second": true, "asks_for_hands": false, "picked": null, "picture": {"kind": "cluster", "recording": "2c1c232d2fcd4a9b9ca6e4ff", "is_plain": true, "history": "51a38c0c52194648b72c1e82"}, "happened": "", "why": [], "link": null, "premise": ""}}}', 0, 1799102148.6591659);


--
-- Data for Name: homework; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.homework VALUES ('P43PDN', '65bb62e761b975052020ae76c1cc1f359f983f2d82f3ad42dc1875543ace3d31', 'Week 1', '["lessons/mine", "lab/copy"]', 1, 1, 0, 1816382148.6835046, 3, '{}', 0, '');
INSERT INTO public.homework VALUES ('F5NMS8', '7afb53bad03a4d3ff130c96768a40b2c3c2e50af7f99258420f5c0ab6d7752a5', 'All term', '["lessons/mine", "practice/ok-wait-7-8"]', 1, 0, 0, 1816382148.8255496, 1, '{"lessons/mine": 1799102151.8355863}', 1, '');
INSERT INTO public.homework VALUES ('XU2GQ5', '7f61fa4f4b82777a5a22230c0f3f78203d7b8345b989e204be21d27be491f562', 'Homework', '["lab/copy"]', 1, 0, 0, 1816382151.902137, 2, '{}', 0, 'Student number');


--
-- Data for Name: item_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.item_version VALUES ('P43PDN', '198153d738c84f6f', '{"item": "form-a", "title": "The ten-question check, form A", "minutes": 0, "steps": [], "questions": {"wait": {"step": "", "ask": "Waiting for an OK", "premise": "", "options": {"ms-20": {"text": "About 20 ms", "belief": ""}, "ms-120": {"text": "About 120 ms", "belief": ""}, "ms-300": {"text": "About 300 ms", "belief": ""}, "ms-760": {"text": "About 760 ms", "belief": ""}}, "right": ["ms-120"]}, "stale": {"step": "", "ask": "Reading from a follower after the OK", "premise": "", "options": {"new": {"text": "The new price, straight from its own copy", "belief": ""}, "checked": {"text": "The new price, after checking with the others", "belief": ""}, "error": {"text": "An error, saying that its copy is out of date", "belief": ""}, "old": {"text": "The old price, straight from its own copy", "belief": ""}}, "right": ["old"]}, "behind": {"step": "", "ask": "Why a follower falls behind", "premise": "", "options": {"c-few": {"text": "C, by a few changes", "belief": ""}, "c-many": {"text": "C, by over a hundred changes", "belief": ""}, "b-few": {"text": "B, by a few changes", "belief": ""}, "b-many": {"text": "B, by over a hundred changes", "belief": ""}}, "right": ["c-many"]}, "loss": {"step": "", "ask": "Writes lost in a failover", "premise": "", "options": {"n-9": {"text": "9", "belief": ""}, "n-8": {"text": "8", "belief": ""}, "n-6": {"text": "6", "belief": ""}, "n-3": {"text": "3", "belief": ""}}, "right": ["n-6"]}, "election": {"step": "", "ask": "Elections after an OK", "premise": "", "options": {"c-kept": {"text": "C leads, and the booking is kept", "belief": ""}, "c-gone": {"text": "C leads, and the booking is gone", "belief": ""}, "d-kept": {"text": "D leads, and the booking is kept", "belief": ""}, "d-gone": {"text": "D leads, and the booking is gone", "belief": ""}}, "right": ["c-kept"]}, "groups": {"step": "", "ask": "Majorities in a split network", "premise": "", "options": {"with-a": {"text": "Only the student in North", "belief": ""}, "largest": {"text": "Only the student in West", "belief": ""}, "nowhere": {"text": "Not one of the students", "belief": ""}, "everywhere": {"text": "Each of the three students", "belief": ""}}, "right": ["nowhere"]}, "leaders": {"step": "", "ask": "Split brain", "premise": "", "options": {"at-each": {"text": "Each of the three travellers", "belief": ""}, "at-a": {"text": "Only the traveller at A", "belief": ""}, "at-first": {"text": "Only the traveller at B", "belief": ""}, "at-newest": {"text": "Only the traveller at C", "belief": ""}}, "right": ["at-each"]}, "fencing": {"step": "", "ask": "Fencing an old leader", "premise": "", "options": {"refuses": {"text": "A refuses it, and stores nothing", "belief": ""}, "stores": {"text": "A stores it, but never says OK", "belief": ""}, "loses": {"text": "A says OK, but it''s lost later", "belief": ""}, "keeps": {"text": "A says OK, and leads again", "belief": ""}}, "right": ["stores"]}, "retry": {"step": "", "ask": "Retrying without an answer", "premise": "", "options": {"n-0": {"text": "None", "belief": ""}, "n-1": {"text": "One", "belief": ""}, "n-2": {"text": "Two", "belief": ""}, "n-3": {"text": "Three", "belief": ""}}, "right": ["n-2"]}, "mistake": {"step": "", "ask": "Replicas and backups", "premise": "", "options": {"every": {"text": "All three, thanks to C", "belief": ""}, "followers": {"text": "Only the followers", "belief": ""}, "one": {"text": "Only C, which was away", "belief": ""}, "nobody": {"text": "Not one of the three", "belief": ""}}, "right": ["nobody"]}}, "measured": {}}', 1);
INSERT INTO public.item_version VALUES ('P43PDN', '0ec605c14264037e', '{"item": "form-b", "title": "The ten-question check, form B", "minutes": 0, "steps": [], "questions": {"wait": {"step": "", "ask": "Waiting for an OK", "premise": "", "options": {"ms-630": {"text": "About 630 ms", "belief": ""}, "ms-250": {"text": "About 250 ms", "belief": ""}, "ms-90": {"text": "About 90 ms", "belief": ""}, "ms-30": {"text": "About 30 ms", "belief": ""}}, "right": ["ms-90"]}, "stale": {"step": "", "ask": "Reading from a follower after the OK", "premise": "", "options": {"old": {"text": "The old date, straight from its own copy", "belief": ""}, "new": {"text": "The new date, straight from its own copy", "belief": ""}, "checked": {"text": "The new date, after checking with the others", "belief": ""}, "error": {"text": "An error, saying that its copy is out of date", "belief": ""}}, "right": ["old"]}, "behind": {"step": "", "ask": "Why a follower falls behind", "premise": "", "options": {"c-few": {"text": "C, by a few changes", "belief": ""}, "c-many": {"text": "C, by over a hundred changes", "belief": ""}, "b-few": {"text": "B, by a few changes", "belief": ""}, "b-many": {"text": "B, by over a hundred changes", "belief": ""}}, "right": ["b-many"]}, "loss": {"step": "", "ask": "Writes lost in a failover", "premise": "", "options": {"n-2": {"text": "2", "belief": ""}, "n-5": {"text": "5", "belief": ""}, "n-7": {"text": "7", "belief": ""}, "n-10": {"text": "10", "belief": ""}}, "right": ["n-5"]}, "election": {"step": "", "ask": "Elections after an OK", "premise": "", "options": {"b-gone": {"text": "B leads, and the contract is gone", "belief": ""}, "b-kept": {"text": "B leads, and the contract is kept", "belief": ""}, "d-gone": {"text": "D leads, and the contract is gone", "belief": ""}, "d-kept": {"text": "D leads, and the contract is kept", "belief": ""}}, "right": ["d-kept"]}, "groups": {"step": "", "ask": "Majorities in a split network", "premise": "", "options": {"everywhere": {"text": "Not one of the workers", "belief": ""}, "largest": {"text": "The workers in halls 2 and 3", "belief": ""}, "with-a": {"text": "The workers in halls 1 and 2", "belief": ""}, "nowhere": {"text": "Each of the three workers", "belief": ""}}, "right": ["nowhere"]}, "leaders": {"step": "", "ask": "Split brain", "premise": "", "options": {"at-each": {"text": "Each of the three customers", "belief": ""}, "at-a": {"text": "Only the customer at A", "belief": ""}, "at-newest": {"text": "Only the customer at B", "belief": ""}, "at-first": {"text": "Only the customer at C", "belief": ""}}, "right": ["at-each"]}, "fencing": {"step": "", "ask": "Fencing an old leader", "premise": "", "options": {"keeps": {"text": "A says OK, and leads again", "belief": ""}, "loses": {"text": "A says OK, but it''s lost later", "belief": ""}, "stores": {"text": "A stores it, but never says OK", "belief": ""}, "refuses": {"text": "A refuses it, and stores nothing", "belief": ""}}, "right": ["stores"]}, "retry": {"step": "", "ask": "Retrying without an answer", "premise": "", "options": {"n-4": {"text": "Four", "belief": ""}, "three": {"text": "Three", "belief": ""}, "n-1": {"text": "One", "belief": ""}, "n-0": {"text": "None", "belief": ""}}, "right": ["three"]}, "mistake": {"step": "", "ask": "Replicas and backups", "premise": "", "options": {"one": {"text": "Only A and C, not B", "belief": ""}, "nobody": {"text": "All three servers", "belief": ""}, "followers": {"text": "Only the leader", "belief": ""}, "every": {"text": "Not one of the three", "belief": ""}}, "right": ["nobody"]}}, "measured": {}}', 2);
INSERT INTO public.item_version VALUES ('P43PDN', 'eeb4e91db713a56d', '{"item": "lessons/mine", "title": "Mine", "minutes": 5, "steps": ["look", "bet", "recall", "keep"], "questions": {"bet": {"step": "bet", "ask": "When the leader appends a write, how many followers have it?", "premise": "You''re about to send `y=1` to A.", "options": {"none": {"text": "None yet", "belief": ""}, "both": {"text": "Both of them", "belief": "All copies change at the same moment."}}, "right": ["none"]}, "later": {"step": "recall", "ask": "When does a follower have a write?", "premise": "", "options": {"at-once": {"text": "At the same moment as the leader", "belief": "All copies change at the same moment."}, "after": {"text": "One message later than the leader", "belief": ""}}, "right": ["after"]}}, "measured": {"bet": {"run:bet": 0}}}', 3);
INSERT INTO public.item_version VALUES ('P43PDN', 'a3234c0d695034d43baa4c826d3a49f635c0493904c80da5f47dc931db6b3a4d', '{"item": "lab/copy", "title": "Lab, stage 1: Copy", "minutes": 15, "steps": ["passed"], "questions": {}, "measured": {}}', 4);
INSERT INTO public.item_version VALUES ('F5NMS8', 'eeb4e91db713a56d', '{"item": "lessons/mine", "title": "Mine", "minutes": 5, "steps": ["look", "bet", "recall", "keep"], "questions": {"bet": {"step": "bet", "ask": "When the leader appends a write, how many followers have it?", "premise": "You''re about to send `y=1` to A.", "options": {"none": {"text": "None yet", "belief": ""}, "both": {"text": "Both of them", "belief": "All copies change at the same moment."}}, "right": ["none"]}, "later": {"step": "recall", "ask": "When does a follower have a write?", "premise": "", "options": {"at-once": {"text": "At the same moment as the leader", "belief": "All copies change at the same moment."}, "after": {"text": "One message later than the leader", "belief": ""}}, "right": ["after"]}}, "measured": {"bet": {"run:bet": 0}}}', 1);
INSERT INTO public.item_version VALUES ('F5NMS8', 'a3234c0d695034d43baa4c826d3a49f635c0493904c80da5f47dc931db6b3a4d', '{"item": "lab/copy", "title": "Lab, stage 1: Copy", "minutes": 15, "steps": ["passed"], "questions": {}, "measured": {}}', 2);
INSERT INTO public.item_version VALUES ('F5NMS8', 'b6663bdfd1cb574e', '{"item": "practice/ok-wait-7-8", "title": "Practice: How long does the OK wait? (7-8)", "minutes": 2, "steps": ["q7", "q8"], "questions": {"q7": {"step": "q7", "ask": "You write `x=1`. When does the `OK` come?", "premise": "A says `OK` only once all four followers have the write. Its messages take 1.2 s to B, 1 s to C, 1.4 s to D and 900 ms to E, and the replies take as long. B and C are down. Nothing else takes any time.", "options": {"a": {"text": "After 1.8 s", "belief": ""}, "b": {"text": "After 2 s", "belief": ""}, "c": {"text": "After 2.4 s", "belief": ""}, "d": {"text": "It doesn''t come", "belief": ""}}, "right": ["d"]}, "q8": {"step": "q8", "ask": "You write `x=1`. When does the `OK` come?", "premise": "A says `OK` only once any one follower has the write. Its messages take 1.1 s to B, 400 ms to C, 500 ms to D and 900 ms to E, and the replies take as long. Nothing else takes any time.", "options": {"a": {"text": "After 800 ms", "belief": ""}, "b": {"text": "After 1 s", "belief": ""}, "c": {"text": "After 1.8 s", "belief": ""}, "d": {"text": "After 2.2 s", "belief": "One slow replica always slows everything down."}}, "right": ["a"]}}, "measured": {"q7": {"run:q7-1": 4000000}, "q8": {"run:q8-1": 800000}}}', 3);
INSERT INTO public.item_version VALUES ('XU2GQ5', 'a3234c0d695034d43baa4c826d3a49f635c0493904c80da5f47dc931db6b3a4d', '{"item": "lab/copy", "title": "Lab, stage 1: Copy", "minutes": 15, "steps": ["passed"], "questions": {}, "measured": {}}', 1);


--
-- Data for Name: owner; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.owner VALUES ('20cd95bc525423a41790ab4ccd7eca0fef915c23338638a6064fbe5e7263181d', 1799102128955733, 1799102128.955733);
INSERT INTO public.owner VALUES ('b23cfabdf2229504b58cb7e7b292e8c2c3937cc4e9f8aa0032c7b2fecaea9139-lesson', 1799102128978139, 1799102128.9781392);
INSERT INTO public.owner VALUES ('fc3d161b2930919f0d1ced88bca903f67d578252ccea60f39d15ee41ecbd9b6d-compare', 1799102128978352, 1799102128.9783528);
INSERT INTO public.owner VALUES ('a5630a0c9543bee9bbe0fa912e383eff9d201a00912b2968847addfc8019959a-case', 1799102128982918, 1799102128.9829183);
INSERT INTO public.owner VALUES ('DXM93', 1799102140270379, 1799102140.270379);
INSERT INTO public.owner VALUES ('DWBP9', 1799102144527723, 1799102144.5277236);


--
-- Data for Name: progress; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.progress VALUES ('CTUE3QGD', 1799102151.9342334, '{"version":1,"steps":{"whole-pattern/one@2":{"done":true,"tries":0,"hints":1,"prediction":null,"seen":1,"at":1799102017312},"whole-pattern/followers@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102017667},"whole-pattern/copy@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102017868},"whole-pattern/reads@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102018187},"whole-pattern/stale@2":{"done":true,"tries":1,"hints":0,"prediction":"\"new\"","seen":1,"at":1799102018323},"whole-pattern/consistent@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102018615},"whole-pattern/failover@2":{"done":true,"tries":0,"hints":0,"prediction":"\"old\"","seen":1,"at":1799102019164},"whole-pattern/back@2":{"done":true,"tries":1,"hints":0,"prediction":"\"leads\"","seen":1,"at":1799102019365},"whole-pattern/sync@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102019649},"whole-pattern/kept@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102019990},"whole-pattern/stopped@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102020252},"whole-pattern/resumed@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102020373},"whole-pattern/writes@2":{"done":true,"tries":0,"hints":0,"prediction":"\"ten\"","seen":1,"at":1799102020774},"whole-pattern/shards@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102021555},"whole-pattern/names@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102021740},"whole-pattern/draw@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102021816},"whole-pattern/keep@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102021861},"one-writer/alone@3":{"done":true,"tries":0,"hints":1,"prediction":null,"seen":1,"at":1799102022174},"one-writer/copy@3":{"done":true,"tries":0,"hints":1,"prediction":null,"seen":1,"at":1799102022490},"one-writer/meet@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102023051},"one-writer/bet@3":{"done":true,"tries":1,"hints":0,"prediction":"\"stored\"","seen":1,"at":1799102023275},"one-writer/roles@3":{"done":true,"tries":0,"hints":0,"prediction":"\"sends\"","seen":1,"at":1799102023594},"one-writer/read@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102023700},"one-writer/check@3":{"done":true,"tries":2,"hints":0,"prediction":null,"seen":1,"at":1799102023764},"one-writer/keep@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102023789},"the-log/twice@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102024337},"the-log/pause@3":{"done":true,"tries":1,"hints":0,"prediction":"\"stays\"","seen":1,"at":1799102024625},"the-log/order@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102024734},"the-log/recall@3":{"done":true,"tries":3,"hints":0,"prediction":null,"seen":1,"at":1799102024816},"the-log/task@3":{"done":true,"tries":0,"hints":1,"prediction":null,"seen":1,"at":1799102025177},"the-log/keep@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102025374},"what-ok-promises/price@4":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102026238},"lag/moved@4":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102026650},"lost-after-ok/orders@5":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102027038},"my-own-write/mine@4":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102027390},"dead-or-quiet/night@4":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102028004},"failover/night@5":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102028564},"outage/automatic@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102029058},"who-wins/vote@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102029717},"elections/vote@5":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102030287},"split-brain/cut@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102030644},"make-sure-its-dead/promote@2":{"done":true,"tries":0,"hints":0,"prediction":"\"lost\"","seen":1,"at":1799102031761},"old-leader-returns/tail@4":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102032017},"partitions/cut@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102032382},"safe-retries/bet@2":{"done":true,"tries":1,"hints":0,"prediction":"\"undone\"","seen":1,"at":1799102032674},"real-systems/night@1":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102034454},"new-replica/join@1":{"done":true,"tries":0,"hints":0,"prediction":"\"snapshot\"","seen":1,"at":1799102035126},"scaling-reads/sale@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102035410},"sharding/keys@4":{"done":true,"tries":0,"hints":1,"prediction":null,"seen":1,"at":1799102035974},"fresh-reads/setup@4":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102036388},"whole-region/dark@2":{"done":true,"tries":1,"hints":0,"prediction":"\"safe\"","seen":1,"at":1799102036862},"one-many-none/far@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102037196},"what-travels/bet@1":{"done":true,"tries":1,"hints":0,"prediction":"\"same\"","seen":1,"at":1799102037563},"search-index/order@1":{"done":true,"tries":1,"hints":0,"prediction":"\"both-old\"","seen":1,"at":1799102038485},"mine/look@1":{"done":true,"tries":0,"hints":1,"prediction":null,"seen":1,"at":1799102038744},"sync-or-async/say@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102038992},"sync-or-async/bet@3":{"done":true,"tries":1,"hints":0,"prediction":"\"mean\"","seen":1,"at":1799102039320},"sync-or-async/loss@3":{"done":true,"tries":1,"hints":0,"prediction":"\"none\"","seen":1,"at":1799102039885},"sync-or-async/answer@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102039988},"sync-or-async/moment@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102040039},"sync-or-async/hidden@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102040067},"sync-or-async/more@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102040100},"two-leaders/two@1":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799102042862},"mine/bet@1":{"done":true,"tries":0,"hints":0,"prediction":"\"none\"","seen":1,"at":1799102050049},"mine/recall@1":{"done":false,"tries":1,"hints":0,"prediction":null,"seen":1,"at":1799102065484}},"quizzes":{"one-writer/check@3#find":{"stage":0,"due":1799188423764,"correct":"write","whys":{"first":"Any node can be the leader. A could hand that role to C.","any":"That''s how the airport ended up with two gates for one plane.","write":"That''s the difference: the `leader` accepts writes, and a `follower` refuses them.","silence":"Followers answer reads too. B just answered two of them."}},"the-log/recall@3#hour-away":{"stage":0,"due":1799188424816,"correct":"missing","whys":{"newest":"Then its log would have a hole, and it would no longer match the leader''s.","others":"Followers don''t compare their data with each other. Each one just replays the leader''s log.","any":"Older writes would then overwrite newer ones. A wrong order is how Ann''s door ended up open.","missing":"It replays them, as C did after its pause. If the `leader` no longer has them, the follower needs a fresh copy of all the data."}},"sync-or-async/more@3#p99":{"stage":0,"due":1799188440108,"correct":"all","whys":{"all":"That''s also why writes stop if the slow node dies.","quorum":"Quorum waits for the fastest three of the five, so the slow one doesn''t matter.","each":"A slow node only slows a write down if the leader waits for it."}}},"drills":{"sync-or-async":{"score":1,"of":6,"at":1799102043629,"times":1,"missed":["likes","loss","number","stops","system"]}},"challenges":{"two-leaders@1":{"best":2,"at":1799102042862}},"cases":{"bank-transfers":{"levels":{"ask":"junior","choose":"senior","predict":"staff","fail":"junior","operate":"senior"},"at":1799102046371,"times":1}},"plans":{"interview":{"date":"2027-01-11","at":1799102043370,"day":"2027-01-04","share":["question/explain-leader-follower","question/keep-consistent","question/handle-failover","question/pros-and-cons","question/real-system","question/write-heavy"],"minutes":120,"level":null,"stack":null}},"lab":{"1":{"code":"# My own – “first” try\nclass Replica(Node):\n    def on_start(self):\n        self.early = {}\n\n    def on_write(self, request):\n        self.log.append(Entry(self.epoch, request.key, request.value))\n        for name in self.others:\n            self.send(name, \"copy\", at=len(self.log) - 1, entry=self.log[-1])\n        self.ok(request)\n\n    def on_copy(self, sender, at, entry):\n        self.early[at] = entry\n        while len(self.log) in self.early:\n            self.log.append(self.early.pop(len(self.log)))\n","passed":true,"hints":1,"at":1799102057054}},"practice":{"ok-wait-1":{"answer":"a","streak":0,"at":1799102057404,"text":"After 600 ms","hard":true,"mastered":false},"ok-wait-2":{"answer":"b","streak":1,"at":1799102057768,"text":"After 800 ms","hard":false,"mastered":false}}}');


--
-- Data for Name: room; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.room VALUES ('20cd95bc525423a41790ab4ccd7eca0fef915c23338638a6064fbe5e7263181d', '{"seed": null, "settings": {"healthy-reads": true, "discovery": "connections", "staggered-timeouts": true, "pre-vote": true, "leader-wait": 60000000, "send-delay": 500000}, "scenario": "calm-start", "lesson": null, "step": null, "place": null, "memory": {}, "kept": {}, "lanes": [], "file": null, "language": null, "version": 1, "case": null, "client_names": null, "what_if": null, "presented_by": null, "recipe": null}', 20, 0, 1799102140.1736465, 2);
INSERT INTO public.room VALUES ('fc3d161b2930919f0d1ced88bca903f67d578252ccea60f39d15ee41ecbd9b6d-compare', '{"seed": null, "settings": {}, "scenario": null, "lesson": null, "step": null, "place": null, "memory": {}, "kept": {}, "lanes": [{"replication": "async"}, {"replication": "sync"}], "file": null, "language": null, "version": 1, "case": null, "client_names": null, "what_if": null, "presented_by": null, "recipe": null}', 20, 0, 1799102129.31184, 1);
INSERT INTO public.room VALUES ('b23cfabdf2229504b58cb7e7b292e8c2c3937cc4e9f8aa0032c7b2fecaea9139-lesson', '{"seed": null, "settings": {}, "scenario": null, "lesson": "mine", "step": "bet", "place": null, "memory": {"answers": {"bet": "none"}, "measured": {}, "hints": {"look": 1}, "reached": ["look"], "shown": ["look"], "runs": [], "items": {}, "values": {}, "finished": ["look"], "revision": "eeb4e91db713a56d", "digests": {"question:bet": "40a89571"}}, "kept": {"mine": {"answers": {"bet": "none"}, "measured": {"bet": {"run:bet": 0}}, "hints": {"look": 1}, "reached": ["look"], "shown": ["look"], "runs": ["bet"], "items": {}, "values": {}, "finished": ["look", "bet"], "revision": "eeb4e91db713a56d", "digests": {"question:bet": "40a89571"}, "step": "bet", "position": 1}}, "lanes": [], "file": null, "language": null, "version": 1, "case": null, "client_names": null, "what_if": null, "presented_by": null, "recipe": null}', 20, 0, 1799102129.4745007, 1);
INSERT INTO public.room VALUES ('a5630a0c9543bee9bbe0fa912e383eff9d201a00912b2968847addfc8019959a-case', '{"seed": null, "settings": {}, "scenario": null, "lesson": null, "step": null, "place": null, "memory": {}, "kept": {}, "lanes": [], "file": null, "language": null, "version": 1, "case": {"request": {"case": "my-case", "part": "break", "design": {"mode": "alone"}, "step": null, "probe": null, "finish": true, "trial": null}, "carried": {}}, "client_names": null, "what_if": null, "presented_by": null, "recipe": null}', 10, 0, 1799102129.1605415, 1);


--
-- Data for Name: schema_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.schema_version VALUES (8);


--
-- Data for Name: secret; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.secret VALUES ('\x245c3f776e7ba4f76a2db68b301778a0a40fc700f2e1410cbd2e7decdc353de9');


--
-- Data for Name: student; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.student VALUES ('P43PDN', 3, 'defcbcbe44e7fb147b037beaca9e9a5b8f5d41fbe9f8f896cf579f5e69996026', 'Only joined', 1799102148.7496681, '', 0);
INSERT INTO public.student VALUES ('P43PDN', 2, 'db225d8a5d3c6810b319b044ac916da94bc7baca4ff18abe09cb8b7ee968f554', 'Begun', 1799102148.8032036, '', 0);
INSERT INTO public.student VALUES ('P43PDN', 1, '8d633c4833ea8a7de2fd2d352826db99c18dc5fd165bf896689bca607415fba7', 'Finished', 1799102148.8159552, '', 0);
INSERT INTO public.student VALUES ('F5NMS8', 1, '941f0b41161f13dc6a4bbc67ef7c16df726a34257441d2356d9eb84c79c377b6', 'Late', 1799102151.882197, 'ed27e64c5ce14f07ab03ae1c2b244d888f1e1e87ca43283a26fe8471b82ffd7f ', 0);
INSERT INTO public.student VALUES ('XU2GQ5', 1, 'fedb3863cc31ab9f3f8e1246ae80ae748ff47928d9652d236e53f6dd96c8ce21', 's100', 1799102151.9134846, '', 0);
INSERT INTO public.student VALUES ('XU2GQ5', 2, '06195712df17950028cf78e12ecf4d22be01dfdcf6a5316991941624772d8fd2', 's100', 1799102151.9213033, '', 1);


--
-- Data for Name: student_answer; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.student_answer VALUES ('P43PDN', 1, 'before', 'wait', '0ec605c14264037e', 'ms-630', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 1, 'before', 'stale', '0ec605c14264037e', 'old', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 1, 'before', 'behind', '0ec605c14264037e', 'c-few', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 1, 'before', 'loss', '0ec605c14264037e', 'n-2', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 1, 'before', 'election', '0ec605c14264037e', 'b-gone', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 1, 'before', 'groups', '0ec605c14264037e', 'everywhere', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 1, 'before', 'leaders', '0ec605c14264037e', 'at-each', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 1, 'before', 'fencing', '0ec605c14264037e', 'keeps', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 1, 'before', 'retry', '0ec605c14264037e', 'n-4', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 1, 'before', 'mistake', '0ec605c14264037e', 'one', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 1, 'lessons/mine', 'bet', 'eeb4e91db713a56d', 'none', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 1, 'lessons/mine', 'later', 'eeb4e91db713a56d', 'at-once', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 2, 'before', 'wait', '198153d738c84f6f', 'ms-20', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 2, 'before', 'stale', '198153d738c84f6f', 'new', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 2, 'before', 'behind', '198153d738c84f6f', 'c-few', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 2, 'before', 'loss', '198153d738c84f6f', 'n-9', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 2, 'before', 'election', '198153d738c84f6f', 'c-kept', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 2, 'before', 'groups', '198153d738c84f6f', 'with-a', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 2, 'before', 'leaders', '198153d738c84f6f', 'at-each', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 2, 'before', 'fencing', '198153d738c84f6f', 'refuses', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 2, 'before', 'retry', '198153d738c84f6f', 'n-0', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 2, 'before', 'mistake', '198153d738c84f6f', 'every', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 2, 'lessons/mine', 'bet', 'eeb4e91db713a56d', 'both', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 2, 'lessons/mine', 'later', 'eeb4e91db713a56d', 'after', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 1, 'after', 'wait', '198153d738c84f6f', 'ms-20', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 1, 'after', 'stale', '198153d738c84f6f', 'new', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 1, 'after', 'behind', '198153d738c84f6f', 'c-few', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 1, 'after', 'loss', '198153d738c84f6f', 'n-9', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 1, 'after', 'election', '198153d738c84f6f', 'c-kept', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 1, 'after', 'groups', '198153d738c84f6f', 'with-a', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 1, 'after', 'leaders', '198153d738c84f6f', 'at-each', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 1, 'after', 'fencing', '198153d738c84f6f', 'refuses', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 1, 'after', 'retry', '198153d738c84f6f', 'n-0', 1);
INSERT INTO public.student_answer VALUES ('P43PDN', 1, 'after', 'mistake', '198153d738c84f6f', 'every', 1);
INSERT INTO public.student_answer VALUES ('F5NMS8', 1, 'lessons/mine', 'bet', 'eeb4e91db713a56d', 'both', 1);
INSERT INTO public.student_answer VALUES ('F5NMS8', 1, 'lessons/mine', 'later', 'eeb4e91db713a56d', 'after', 1);
INSERT INTO public.student_answer VALUES ('F5NMS8', 1, 'practice/ok-wait-7-8', 'q7', 'b6663bdfd1cb574e', 'a', 1);


--
-- Data for Name: student_steps; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.student_steps VALUES ('P43PDN', 1, 'lessons/mine', 'look bet recall keep', 1799102148.7848513);
INSERT INTO public.student_steps VALUES ('P43PDN', 2, 'lessons/mine', 'look', 1799102148.8032036);
INSERT INTO public.student_steps VALUES ('P43PDN', 1, 'lab/copy', 'passed', 1799102148.8104138);
INSERT INTO public.student_steps VALUES ('F5NMS8', 1, 'lab/copy', 'passed', 1799102148.834734);
INSERT INTO public.student_steps VALUES ('F5NMS8', 1, 'lessons/mine', 'bet', 1799102151.877876);
INSERT INTO public.student_steps VALUES ('XU2GQ5', 1, 'lab/copy', 'passed', 1799102151.9134846);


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


