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

INSERT INTO public.answer VALUES ('Y4PY7', 5, 1, 'd495325d6bdb843b7c9e', 1);
INSERT INTO public.answer VALUES ('Y4PY7', 5, 1, 'df828bb34c1f227396f4', 2);
INSERT INTO public.answer VALUES ('Y4PY7', 5, 1, '59fa2f15cc0845928218', 2);
INSERT INTO public.answer VALUES ('Y4PY7', 14, 1, 'd495325d6bdb843b7c9e', 2);
INSERT INTO public.answer VALUES ('Y4PY7', 14, 1, 'df828bb34c1f227396f4', 1);
INSERT INTO public.answer VALUES ('JSGRQ', 5, 1, '1b744d7f66a889ff3036', 1);
INSERT INTO public.answer VALUES ('JSGRQ', 5, 1, '646c483342deea31b736', 2);
INSERT INTO public.answer VALUES ('JSGRQ', 5, 1, '4b184f716f9e1efa00a5', 2);
INSERT INTO public.answer VALUES ('JSGRQ', 14, 1, '1b744d7f66a889ff3036', 2);
INSERT INTO public.answer VALUES ('JSGRQ', 14, 1, '646c483342deea31b736', 1);


--
-- Data for Name: branch; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.branch VALUES ('fb654dae7ad074170e771b668c3731a9b27e0fbecbd2f4c511d96ab0947b77af', 1, 'main', NULL, 0, 337, 21627546);
INSERT INTO public.branch VALUES ('cf29ed143bc469b4fbf686ff949d66c486fb89e646183fc7b5098c4354526e8f-compare', 1, 'main', NULL, 0, 258, 3904601);
INSERT INTO public.branch VALUES ('62860f219fcb35de2dfc302baeb714e2a58c46cbded69a039ba6b5b175c7da65-case', 1, 'main', NULL, 0, 1910, 9235733);
INSERT INTO public.branch VALUES ('fb654dae7ad074170e771b668c3731a9b27e0fbecbd2f4c511d96ab0947b77af', 2, 'partition A client 1 | B C client 2', 1, 1500000, 395, 21430977);
INSERT INTO public.branch VALUES ('02a41d5f3794650cd3f9149107ad838b6cc1ccd8191e776a7a60c28aab6d8f9f-lesson', 1, 'main', NULL, 0, 66, 286575);


--
-- Data for Name: command; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.command VALUES ('fb654dae7ad074170e771b668c3731a9b27e0fbecbd2f4c511d96ab0947b77af', 1, 1, 1258321, 'write x 2');
INSERT INTO public.command VALUES ('cf29ed143bc469b4fbf686ff949d66c486fb89e646183fc7b5098c4354526e8f-compare', 1, 1, 58858, 'write x 1');
INSERT INTO public.command VALUES ('02a41d5f3794650cd3f9149107ad838b6cc1ccd8191e776a7a60c28aab6d8f9f-lesson', 1, 1, 0, 'lesson run bet');
INSERT INTO public.command VALUES ('fb654dae7ad074170e771b668c3731a9b27e0fbecbd2f4c511d96ab0947b77af', 1, 2, 4447509, 'kill leader');
INSERT INTO public.command VALUES ('fb654dae7ad074170e771b668c3731a9b27e0fbecbd2f4c511d96ab0947b77af', 1, 3, 18368483, 'write x 3');
INSERT INTO public.command VALUES ('fb654dae7ad074170e771b668c3731a9b27e0fbecbd2f4c511d96ab0947b77af', 2, 1, 1500000, 'partition A client 1 | B C client 2');
INSERT INTO public.command VALUES ('fb654dae7ad074170e771b668c3731a9b27e0fbecbd2f4c511d96ab0947b77af', 2, 2, 1500000, 'write z 9 to A');
INSERT INTO public.command VALUES ('fb654dae7ad074170e771b668c3731a9b27e0fbecbd2f4c511d96ab0947b77af', 2, 3, 14772361, 'heal');


--
-- Data for Name: hall; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.hall VALUES ('Y4PY7', '9e1eccd10105781d7fadf4b2bb7f195a871dc5655a61b7dc10e978244d26d833', '68fe6f52681949e36cbea9aded84c67842d63ab2f35fd4013bd1fc5fdaec5525', '{"title": "Every kind of item \u2013 Woche 3", "minutes": 45, "entries": [{"item": {"kind": "lesson", "name": "lost-after-ok", "steps": ["orders", "bet"], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "The OK that didn''t last", "minutes": 8, "notes": "Ask for <hands> first.\nThen \u201cwhy?\u201d", "line": 6}, {"item": {"kind": "scenario", "name": "", "steps": [], "text": "version: 1\ntitle: The power cut\nsettings: { replication: async }\nscript: [cut A B, cut A C, write x 2, wait until last_write.ok, stop, kill A, wait until leader != none]\npredict:\n  ask: A is about to die. How many writes will be lost?\n  measure: { probe: lost }\n  options:\n    - { id: none, text: None, match: x == 0, why: Only A had x=2. }\n    - { id: one, text: One, match: x == 1 }\n", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "The power cut", "minutes": 4, "notes": "", "line": 12}, {"item": {"kind": "join", "name": "", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "How to vote", "minutes": 2, "notes": "", "line": 24}, {"item": {"kind": "lesson", "name": "one-writer", "steps": ["meet"], "text": "", "language": "de", "options": [], "answer": "", "why": "", "votes": []}, "title": "Einer schreibt, viele haben Kopien", "minutes": 1, "notes": "", "line": 25}, {"item": {"kind": "question", "name": "my-question", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "My question", "minutes": 14, "notes": "", "line": 27}, {"item": {"kind": "scenario", "name": "quorum-survives", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "With a quorum, a dead leader costs no data", "minutes": 4, "notes": "", "line": 28}, {"item": {"kind": "link", "name": "", "steps": [], "text": "/play?v=1&seed=7&do=1000:write+x+1;2500:kill+A&end=4000", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "A shared run", "minutes": 3, "notes": "", "line": 29}, {"item": {"kind": "compare", "name": "", "steps": [], "text": "scenario=power-failure&runs=async,quorum", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "Async and Quorum, side by side", "minutes": 4, "notes": "", "line": 30}, {"item": {"kind": "story", "name": "leader-dies", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "The leader dies, default settings", "minutes": 5, "notes": "", "line": 31}, {"item": {"kind": "playground", "name": "", "steps": [], "text": "/play?v=1&seed=7&set=nodes:5", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "Playground", "minutes": 5, "notes": "", "line": 32}, {"item": {"kind": "slide", "name": "", "steps": [], "text": "# Two ways to say OK\n\n- **Async**: at once", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "Two ways to say OK", "minutes": 2, "notes": "", "line": 33}, {"item": {"kind": "poll", "name": "", "steps": [], "text": "Five nodes. How many can fail?", "language": null, "options": ["One", "Two", "Three"], "answer": "Two", "why": "The other three are a majority.", "votes": []}, "title": "Five nodes. How many can fail?", "minutes": 2, "notes": "", "line": 37}, {"item": {"kind": "pdf", "name": "talk.pdf", "steps": [], "text": "0460bae86dc0dddf 1 2", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "talk.pdf, pages 1\u20132", "minutes": 2, "notes": "", "line": 41}, {"item": {"kind": "lesson", "name": "ok-wait-17", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "How long does the OK wait?", "minutes": 5, "notes": "", "line": 42}, {"item": {"kind": "try", "name": "sync-or-async", "steps": [], "text": "kafka", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "Sync or async?", "minutes": 4, "notes": "", "line": 43}, {"item": {"kind": "end", "name": "", "steps": [], "text": "Count the copies.", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "The end", "minutes": 1, "notes": "", "line": 45}], "about": "Two votes, and one item of each other kind.", "terms": ""}', '{"position": {"number": 15, "item": 1, "slide": "run/ask/bet", "vote": "1/bet/2", "is_asking": true, "is_told": false, "last_told": null, "is_blank": false, "shows_join": false, "is_what_if": false, "is_ended": true, "live_item": null, "address": null, "played_ms": 0, "live_number": 0, "what_if_us": null, "what_if_side": "", "runs": {"0/orders/run/orders/0": {"part": "The OK that didn''t last", "title": "Replay the orders: The last two seconds", "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8&end=2540&digest=a34faa"}, "0/bet/run/crash/0": {"part": "The OK that didn''t last", "title": "A loses its power and its network, and you make B the new `leader`. Which orders will be missing?", "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8;2540:cut+A+B;2540:cut+A+C;2540:cut+A+client+1;2540:kill+A;3940:promote+freshest&end=5990&digest=538bad"}}}, "clock": {"seconds": 4.3907201290130615, "since": null, "is_paused": false}, "votes": {"0/bet/4": {"id": 5, "question": "A loses its power and its network, and you make B the new `leader`. Which orders will be missing?", "options": ["None. All eight got their `OK`.", "None. A has already sent all eight.", "The last three, from `x=6` to `x=8`.", "The last five, from `x=4` to `x=8`."], "right": [3], "rounds": [[2, 5, 0, 0]], "is_open": false, "offers_second": true, "asks_for_hands": false, "picked": null, "picture": {"kind": "cluster", "recording": "347c25af908840757251a172", "is_plain": true, "topics": ["what-ok-promises", "lag", "acknowledged-write", "recovery-point"], "focus": {"targets": [], "dim": true, "logs": "columns", "entries": 8, "gauge": "none", "shows": [], "values": []}, "history": "14025a9ca88ee816017c1bc6"}, "happened": "3 orders are `lost`, and nobody gets an error.", "why": ["`OK` only meant that A had the order.", "A had sent them, but a message can still get lost on the way.", "", "C is missing five, but one copy on the new `leader` is enough. The other nodes copy from it."], "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8;2540:cut+A+B;2540:cut+A+C;2540:cut+A+client+1;2540:kill+A;3940:promote+freshest&end=5990&digest=538bad", "premise": ""}, "1/bet/2": {"id": 14, "question": "A is about to die. How many writes will be lost?", "options": ["None", "One"], "right": [2], "rounds": [[4, 1]], "is_open": true, "offers_second": true, "asks_for_hands": false, "picked": null, "picture": {"kind": "cluster", "recording": "2782c0229e92637008bed2dc", "is_plain": true, "history": "71e2ea6b73a0bc4260ba94ff"}, "happened": "", "why": [], "link": null, "premise": ""}}}', 1, 1799411907.718945);
INSERT INTO public.hall VALUES ('JSGRQ', '449074d225dd387cd91a87a3bd900401b3cdf1c7e5994f86fa4ccdc0532d1411', '68fe6f52681949e36cbea9aded84c67842d63ab2f35fd4013bd1fc5fdaec5525', '{"title": "Every kind of item \u2013 Woche 3", "minutes": 45, "entries": [{"item": {"kind": "lesson", "name": "lost-after-ok", "steps": ["orders", "bet"], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "The OK that didn''t last", "minutes": 8, "notes": "Ask for <hands> first.\nThen \u201cwhy?\u201d", "line": 6}, {"item": {"kind": "scenario", "name": "", "steps": [], "text": "version: 1\ntitle: The power cut\nsettings: { replication: async }\nscript: [cut A B, cut A C, write x 2, wait until last_write.ok, stop, kill A, wait until leader != none]\npredict:\n  ask: A is about to die. How many writes will be lost?\n  measure: { probe: lost }\n  options:\n    - { id: none, text: None, match: x == 0, why: Only A had x=2. }\n    - { id: one, text: One, match: x == 1 }\n", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "The power cut", "minutes": 4, "notes": "", "line": 12}, {"item": {"kind": "join", "name": "", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "How to vote", "minutes": 2, "notes": "", "line": 24}, {"item": {"kind": "lesson", "name": "one-writer", "steps": ["meet"], "text": "", "language": "de", "options": [], "answer": "", "why": "", "votes": []}, "title": "Einer schreibt, viele haben Kopien", "minutes": 1, "notes": "", "line": 25}, {"item": {"kind": "question", "name": "my-question", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "My question", "minutes": 14, "notes": "", "line": 27}, {"item": {"kind": "scenario", "name": "quorum-survives", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "With a quorum, a dead leader costs no data", "minutes": 4, "notes": "", "line": 28}, {"item": {"kind": "link", "name": "", "steps": [], "text": "/play?v=1&seed=7&do=1000:write+x+1;2500:kill+A&end=4000", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "A shared run", "minutes": 3, "notes": "", "line": 29}, {"item": {"kind": "compare", "name": "", "steps": [], "text": "scenario=power-failure&runs=async,quorum", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "Async and Quorum, side by side", "minutes": 4, "notes": "", "line": 30}, {"item": {"kind": "story", "name": "leader-dies", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "The leader dies, default settings", "minutes": 5, "notes": "", "line": 31}, {"item": {"kind": "playground", "name": "", "steps": [], "text": "/play?v=1&seed=7&set=nodes:5", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "Playground", "minutes": 5, "notes": "", "line": 32}, {"item": {"kind": "slide", "name": "", "steps": [], "text": "# Two ways to say OK\n\n- **Async**: at once", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "Two ways to say OK", "minutes": 2, "notes": "", "line": 33}, {"item": {"kind": "poll", "name": "", "steps": [], "text": "Five nodes. How many can fail?", "language": null, "options": ["One", "Two", "Three"], "answer": "Two", "why": "The other three are a majority.", "votes": []}, "title": "Five nodes. How many can fail?", "minutes": 2, "notes": "", "line": 37}, {"item": {"kind": "pdf", "name": "talk.pdf", "steps": [], "text": "0460bae86dc0dddf 1 2", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "talk.pdf, pages 1\u20132", "minutes": 2, "notes": "", "line": 41}, {"item": {"kind": "lesson", "name": "ok-wait-17", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "How long does the OK wait?", "minutes": 5, "notes": "", "line": 42}, {"item": {"kind": "try", "name": "sync-or-async", "steps": [], "text": "kafka", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "Sync or async?", "minutes": 4, "notes": "", "line": 43}, {"item": {"kind": "end", "name": "", "steps": [], "text": "Count the copies.", "language": null, "options": [], "answer": "", "why": "", "votes": []}, "title": "The end", "minutes": 1, "notes": "", "line": 45}], "about": "Two votes, and one item of each other kind.", "terms": ""}', '{"position": {"number": 14, "item": 1, "slide": "run/ask/bet", "vote": "1/bet/2", "is_asking": true, "is_told": false, "last_told": null, "is_blank": false, "shows_join": false, "is_what_if": false, "is_ended": false, "live_item": null, "address": null, "played_ms": 0, "live_number": 0, "what_if_us": null, "what_if_side": "", "runs": {"0/orders/run/orders/0": {"part": "The OK that didn''t last", "title": "Replay the orders: The last two seconds", "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8&end=2540&digest=a34faa"}, "0/bet/run/crash/0": {"part": "The OK that didn''t last", "title": "A loses its power and its network, and you make B the new `leader`. Which orders will be missing?", "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8;2540:cut+A+B;2540:cut+A+C;2540:cut+A+client+1;2540:kill+A;3940:promote+freshest&end=5990&digest=538bad"}}}, "clock": {"seconds": 0.0, "since": 1799411907.8761375, "is_paused": false}, "votes": {"0/bet/4": {"id": 5, "question": "A loses its power and its network, and you make B the new `leader`. Which orders will be missing?", "options": ["None. All eight got their `OK`.", "None. A has already sent all eight.", "The last three, from `x=6` to `x=8`.", "The last five, from `x=4` to `x=8`."], "right": [3], "rounds": [[2, 5, 0, 0]], "is_open": false, "offers_second": true, "asks_for_hands": false, "picked": null, "picture": {"kind": "cluster", "recording": "347c25af908840757251a172", "is_plain": true, "topics": ["what-ok-promises", "lag", "acknowledged-write", "recovery-point"], "focus": {"targets": [], "dim": true, "logs": "columns", "entries": 8, "gauge": "none", "shows": [], "values": []}, "history": "14025a9ca88ee816017c1bc6"}, "happened": "3 orders are `lost`, and nobody gets an error.", "why": ["`OK` only meant that A had the order.", "A had sent them, but a message can still get lost on the way.", "", "C is missing five, but one copy on the new `leader` is enough. The other nodes copy from it."], "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8;2540:cut+A+B;2540:cut+A+C;2540:cut+A+client+1;2540:kill+A;3940:promote+freshest&end=5990&digest=538bad", "premise": ""}, "1/bet/2": {"id": 14, "question": "A is about to die. How many writes will be lost?", "options": ["None", "One"], "right": [2], "rounds": [[4, 1]], "is_open": true, "offers_second": true, "asks_for_hands": false, "picked": null, "picture": {"kind": "cluster", "recording": "2782c0229e92637008bed2dc", "is_plain": true, "history": "71e2ea6b73a0bc4260ba94ff"}, "happened": "", "why": [], "link": null, "premise": ""}}}', 0, 1799411912.1342154);


--
-- Data for Name: homework; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.homework VALUES ('HCNCKG', 'd332eef9f1a73076c89311271b76d364f9271b21d68ad95f4c83cbc056a22f69', 'Week 1', '["lessons/mine", "lab/copy"]', 1, 1, 0, 1816691912.228132, 3, '{}', 0, '');
INSERT INTO public.homework VALUES ('4ZN7QG', '1c911feff0cce93f7dd422a62a98f9091ece10f77eaf12839315964608fb543f', 'All term', '["lessons/mine", "practice/ok-wait-7-8"]', 1, 0, 0, 1816691912.480489, 1, '{"lessons/mine": 1799411915.5082836}', 1, '');
INSERT INTO public.homework VALUES ('SATCBP', 'd80e0b8abbeac1aefacdaecc8b29ea289ea8e40838f0c852ca2bcbf241aa7cf6', 'Homework', '["lab/copy"]', 1, 0, 0, 1816691915.6116645, 2, '{}', 0, 'Student number');


--
-- Data for Name: item_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.item_version VALUES ('HCNCKG', '198153d738c84f6f', '{"item": "form-a", "title": "The ten-question check, form A", "minutes": 0, "steps": [], "questions": {"wait": {"step": "", "ask": "Waiting for an OK", "premise": "", "options": {"ms-20": {"text": "About 20 ms", "belief": ""}, "ms-120": {"text": "About 120 ms", "belief": ""}, "ms-300": {"text": "About 300 ms", "belief": ""}, "ms-760": {"text": "About 760 ms", "belief": ""}}, "right": ["ms-120"]}, "stale": {"step": "", "ask": "Reading from a follower after the OK", "premise": "", "options": {"new": {"text": "The new price, straight from its own copy", "belief": ""}, "checked": {"text": "The new price, after checking with the others", "belief": ""}, "error": {"text": "An error, saying that its copy is out of date", "belief": ""}, "old": {"text": "The old price, straight from its own copy", "belief": ""}}, "right": ["old"]}, "behind": {"step": "", "ask": "Why a follower falls behind", "premise": "", "options": {"c-few": {"text": "C, by a few changes", "belief": ""}, "c-many": {"text": "C, by over a hundred changes", "belief": ""}, "b-few": {"text": "B, by a few changes", "belief": ""}, "b-many": {"text": "B, by over a hundred changes", "belief": ""}}, "right": ["c-many"]}, "loss": {"step": "", "ask": "Writes lost in a failover", "premise": "", "options": {"n-9": {"text": "9", "belief": ""}, "n-8": {"text": "8", "belief": ""}, "n-6": {"text": "6", "belief": ""}, "n-3": {"text": "3", "belief": ""}}, "right": ["n-6"]}, "election": {"step": "", "ask": "Elections after an OK", "premise": "", "options": {"c-kept": {"text": "C leads, and the booking is kept", "belief": ""}, "c-gone": {"text": "C leads, and the booking is gone", "belief": ""}, "d-kept": {"text": "D leads, and the booking is kept", "belief": ""}, "d-gone": {"text": "D leads, and the booking is gone", "belief": ""}}, "right": ["c-kept"]}, "groups": {"step": "", "ask": "Majorities in a split network", "premise": "", "options": {"with-a": {"text": "Only the student in North", "belief": ""}, "largest": {"text": "Only the student in West", "belief": ""}, "nowhere": {"text": "Not one of the students", "belief": ""}, "everywhere": {"text": "Each of the three students", "belief": ""}}, "right": ["nowhere"]}, "leaders": {"step": "", "ask": "Split brain", "premise": "", "options": {"at-each": {"text": "Each of the three travellers", "belief": ""}, "at-a": {"text": "Only the traveller at A", "belief": ""}, "at-first": {"text": "Only the traveller at B", "belief": ""}, "at-newest": {"text": "Only the traveller at C", "belief": ""}}, "right": ["at-each"]}, "fencing": {"step": "", "ask": "Fencing an old leader", "premise": "", "options": {"refuses": {"text": "A refuses it, and stores nothing", "belief": ""}, "stores": {"text": "A stores it, but never says OK", "belief": ""}, "loses": {"text": "A says OK, but it''s lost later", "belief": ""}, "keeps": {"text": "A says OK, and leads again", "belief": ""}}, "right": ["stores"]}, "retry": {"step": "", "ask": "Retrying without an answer", "premise": "", "options": {"n-0": {"text": "None", "belief": ""}, "n-1": {"text": "One", "belief": ""}, "n-2": {"text": "Two", "belief": ""}, "n-3": {"text": "Three", "belief": ""}}, "right": ["n-2"]}, "mistake": {"step": "", "ask": "Replicas and backups", "premise": "", "options": {"every": {"text": "All three, thanks to C", "belief": ""}, "followers": {"text": "Only the followers", "belief": ""}, "one": {"text": "Only C, which was away", "belief": ""}, "nobody": {"text": "Not one of the three", "belief": ""}}, "right": ["nobody"]}}, "measured": {}}', 1);
INSERT INTO public.item_version VALUES ('HCNCKG', '0ec605c14264037e', '{"item": "form-b", "title": "The ten-question check, form B", "minutes": 0, "steps": [], "questions": {"wait": {"step": "", "ask": "Waiting for an OK", "premise": "", "options": {"ms-630": {"text": "About 630 ms", "belief": ""}, "ms-250": {"text": "About 250 ms", "belief": ""}, "ms-90": {"text": "About 90 ms", "belief": ""}, "ms-30": {"text": "About 30 ms", "belief": ""}}, "right": ["ms-90"]}, "stale": {"step": "", "ask": "Reading from a follower after the OK", "premise": "", "options": {"old": {"text": "The old date, straight from its own copy", "belief": ""}, "new": {"text": "The new date, straight from its own copy", "belief": ""}, "checked": {"text": "The new date, after checking with the others", "belief": ""}, "error": {"text": "An error, saying that its copy is out of date", "belief": ""}}, "right": ["old"]}, "behind": {"step": "", "ask": "Why a follower falls behind", "premise": "", "options": {"c-few": {"text": "C, by a few changes", "belief": ""}, "c-many": {"text": "C, by over a hundred changes", "belief": ""}, "b-few": {"text": "B, by a few changes", "belief": ""}, "b-many": {"text": "B, by over a hundred changes", "belief": ""}}, "right": ["b-many"]}, "loss": {"step": "", "ask": "Writes lost in a failover", "premise": "", "options": {"n-2": {"text": "2", "belief": ""}, "n-5": {"text": "5", "belief": ""}, "n-7": {"text": "7", "belief": ""}, "n-10": {"text": "10", "belief": ""}}, "right": ["n-5"]}, "election": {"step": "", "ask": "Elections after an OK", "premise": "", "options": {"b-gone": {"text": "B leads, and the contract is gone", "belief": ""}, "b-kept": {"text": "B leads, and the contract is kept", "belief": ""}, "d-gone": {"text": "D leads, and the contract is gone", "belief": ""}, "d-kept": {"text": "D leads, and the contract is kept", "belief": ""}}, "right": ["d-kept"]}, "groups": {"step": "", "ask": "Majorities in a split network", "premise": "", "options": {"everywhere": {"text": "Not one of the workers", "belief": ""}, "largest": {"text": "The workers in halls 2 and 3", "belief": ""}, "with-a": {"text": "The workers in halls 1 and 2", "belief": ""}, "nowhere": {"text": "Each of the three workers", "belief": ""}}, "right": ["nowhere"]}, "leaders": {"step": "", "ask": "Split brain", "premise": "", "options": {"at-each": {"text": "Each of the three customers", "belief": ""}, "at-a": {"text": "Only the customer at A", "belief": ""}, "at-newest": {"text": "Only the customer at B", "belief": ""}, "at-first": {"text": "Only the customer at C", "belief": ""}}, "right": ["at-each"]}, "fencing": {"step": "", "ask": "Fencing an old leader", "premise": "", "options": {"keeps": {"text": "A says OK, and leads again", "belief": ""}, "loses": {"text": "A says OK, but it''s lost later", "belief": ""}, "stores": {"text": "A stores it, but never says OK", "belief": ""}, "refuses": {"text": "A refuses it, and stores nothing", "belief": ""}}, "right": ["stores"]}, "retry": {"step": "", "ask": "Retrying without an answer", "premise": "", "options": {"n-4": {"text": "Four", "belief": ""}, "three": {"text": "Three", "belief": ""}, "n-1": {"text": "One", "belief": ""}, "n-0": {"text": "None", "belief": ""}}, "right": ["three"]}, "mistake": {"step": "", "ask": "Replicas and backups", "premise": "", "options": {"one": {"text": "Only A and C, not B", "belief": ""}, "nobody": {"text": "All three servers", "belief": ""}, "followers": {"text": "Only the leader", "belief": ""}, "every": {"text": "Not one of the three", "belief": ""}}, "right": ["nobody"]}}, "measured": {}}', 2);
INSERT INTO public.item_version VALUES ('HCNCKG', 'eeb4e91db713a56d', '{"item": "lessons/mine", "title": "Mine", "minutes": 5, "steps": ["look", "bet", "recall", "keep"], "questions": {"bet": {"step": "bet", "ask": "When the leader appends a write, how many followers have it?", "premise": "You''re about to send `y=1` to A.", "options": {"none": {"text": "None yet", "belief": ""}, "both": {"text": "Both of them", "belief": "All copies change at the same moment."}}, "right": ["none"]}, "later": {"step": "recall", "ask": "When does a follower have a write?", "premise": "", "options": {"at-once": {"text": "At the same moment as the leader", "belief": "All copies change at the same moment."}, "after": {"text": "One message later than the leader", "belief": ""}}, "right": ["after"]}}, "measured": {"bet": {"run:bet": 0}}}', 3);
INSERT INTO public.item_version VALUES ('HCNCKG', 'a3234c0d695034d43baa4c826d3a49f635c0493904c80da5f47dc931db6b3a4d', '{"item": "lab/copy", "title": "Lab, stage 1: Copy", "minutes": 15, "steps": ["passed"], "questions": {}, "measured": {}}', 4);
INSERT INTO public.item_version VALUES ('4ZN7QG', 'eeb4e91db713a56d', '{"item": "lessons/mine", "title": "Mine", "minutes": 5, "steps": ["look", "bet", "recall", "keep"], "questions": {"bet": {"step": "bet", "ask": "When the leader appends a write, how many followers have it?", "premise": "You''re about to send `y=1` to A.", "options": {"none": {"text": "None yet", "belief": ""}, "both": {"text": "Both of them", "belief": "All copies change at the same moment."}}, "right": ["none"]}, "later": {"step": "recall", "ask": "When does a follower have a write?", "premise": "", "options": {"at-once": {"text": "At the same moment as the leader", "belief": "All copies change at the same moment."}, "after": {"text": "One message later than the leader", "belief": ""}}, "right": ["after"]}}, "measured": {"bet": {"run:bet": 0}}}', 1);
INSERT INTO public.item_version VALUES ('4ZN7QG', 'a3234c0d695034d43baa4c826d3a49f635c0493904c80da5f47dc931db6b3a4d', '{"item": "lab/copy", "title": "Lab, stage 1: Copy", "minutes": 15, "steps": ["passed"], "questions": {}, "measured": {}}', 2);
INSERT INTO public.item_version VALUES ('4ZN7QG', 'b6663bdfd1cb574e', '{"item": "practice/ok-wait-7-8", "title": "Practice: How long does the OK wait? (7-8)", "minutes": 2, "steps": ["q7", "q8"], "questions": {"q7": {"step": "q7", "ask": "You write `x=1`. When does the `OK` come?", "premise": "A says `OK` only once all four followers have the write. Its messages take 1.2 s to B, 1 s to C, 1.4 s to D and 900 ms to E, and the replies take as long. B and C are down. Nothing else takes any time.", "options": {"a": {"text": "After 1.8 s", "belief": ""}, "b": {"text": "After 2 s", "belief": ""}, "c": {"text": "After 2.4 s", "belief": ""}, "d": {"text": "It doesn''t come", "belief": ""}}, "right": ["d"]}, "q8": {"step": "q8", "ask": "You write `x=1`. When does the `OK` come?", "premise": "A says `OK` only once any one follower has the write. Its messages take 1.1 s to B, 400 ms to C, 500 ms to D and 900 ms to E, and the replies take as long. Nothing else takes any time.", "options": {"a": {"text": "After 800 ms", "belief": ""}, "b": {"text": "After 1 s", "belief": ""}, "c": {"text": "After 1.8 s", "belief": ""}, "d": {"text": "After 2.2 s", "belief": "One slow replica always slows everything down."}}, "right": ["a"]}}, "measured": {"q7": {"run:q7-1": 4000000}, "q8": {"run:q8-1": 800000}}}', 3);
INSERT INTO public.item_version VALUES ('SATCBP', 'a3234c0d695034d43baa4c826d3a49f635c0493904c80da5f47dc931db6b3a4d', '{"item": "lab/copy", "title": "Lab, stage 1: Copy", "minutes": 15, "steps": ["passed"], "questions": {}, "measured": {}}', 1);


--
-- Data for Name: owner; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.owner VALUES ('fb654dae7ad074170e771b668c3731a9b27e0fbecbd2f4c511d96ab0947b77af', 1799411894566306, 1799411894.5663059);
INSERT INTO public.owner VALUES ('cf29ed143bc469b4fbf686ff949d66c486fb89e646183fc7b5098c4354526e8f-compare', 1799411894600485, 1799411894.6004858);
INSERT INTO public.owner VALUES ('62860f219fcb35de2dfc302baeb714e2a58c46cbded69a039ba6b5b175c7da65-case', 1799411894613957, 1799411894.613957);
INSERT INTO public.owner VALUES ('02a41d5f3794650cd3f9149107ad838b6cc1ccd8191e776a7a60c28aab6d8f9f-lesson', 1799411894653118, 1799411894.6531186);
INSERT INTO public.owner VALUES ('Y4PY7', 1799411903311413, 1799411903.3114133);
INSERT INTO public.owner VALUES ('JSGRQ', 1799411907863819, 1799411907.8638194);


--
-- Data for Name: progress; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.progress VALUES ('K7ZHZDUU', 1799411915.6685116, '{"version":1,"steps":{"whole-pattern/one@2":{"done":true,"tries":0,"hints":1,"prediction":null,"seen":1,"at":1799411718617},"whole-pattern/followers@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411719036},"whole-pattern/copy@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411719292},"whole-pattern/reads@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411719654},"whole-pattern/stale@2":{"done":true,"tries":1,"hints":0,"prediction":"\"new\"","seen":1,"at":1799411719862},"whole-pattern/consistent@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411720305},"whole-pattern/failover@2":{"done":true,"tries":0,"hints":0,"prediction":"\"old\"","seen":1,"at":1799411720849},"whole-pattern/back@2":{"done":true,"tries":1,"hints":0,"prediction":"\"leads\"","seen":1,"at":1799411721031},"whole-pattern/sync@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411721877},"whole-pattern/kept@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411722412},"whole-pattern/stopped@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411722696},"whole-pattern/resumed@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411722851},"whole-pattern/writes@2":{"done":true,"tries":0,"hints":0,"prediction":"\"ten\"","seen":1,"at":1799411723324},"whole-pattern/shards@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411724235},"whole-pattern/names@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411724591},"whole-pattern/draw@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411724713},"whole-pattern/keep@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411724784},"one-writer/alone@3":{"done":true,"tries":0,"hints":1,"prediction":null,"seen":1,"at":1799411725147},"one-writer/copy@3":{"done":true,"tries":0,"hints":1,"prediction":null,"seen":1,"at":1799411725460},"one-writer/meet@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411726037},"one-writer/bet@3":{"done":true,"tries":1,"hints":0,"prediction":"\"stored\"","seen":1,"at":1799411726282},"one-writer/roles@3":{"done":true,"tries":0,"hints":0,"prediction":"\"sends\"","seen":1,"at":1799411726599},"one-writer/read@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411726724},"one-writer/check@3":{"done":true,"tries":2,"hints":0,"prediction":null,"seen":1,"at":1799411726816},"one-writer/keep@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411726854},"the-log/twice@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411727515},"the-log/pause@3":{"done":true,"tries":1,"hints":0,"prediction":"\"stays\"","seen":1,"at":1799411727807},"the-log/order@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411727892},"the-log/recall@3":{"done":true,"tries":3,"hints":0,"prediction":null,"seen":1,"at":1799411728024},"the-log/task@3":{"done":true,"tries":0,"hints":1,"prediction":null,"seen":1,"at":1799411728378},"the-log/keep@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411728611},"what-ok-promises/all@4":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411729201},"lag/moved@4":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411729712},"lost-after-ok/orders@5":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411730103},"my-own-write/mine@4":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411730673},"dead-or-quiet/night@4":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411731404},"failover/night@5":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411731993},"outage/automatic@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411732640},"who-wins/vote@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411733353},"elections/vote@5":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411734047},"split-brain/cut@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411734576},"make-sure-its-dead/promote@2":{"done":true,"tries":1,"hints":0,"prediction":"\"refused\"","seen":1,"at":1799411735741},"old-leader-returns/tail@4":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411736215},"partitions/cut@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411736730},"safe-retries/bet@2":{"done":true,"tries":1,"hints":0,"prediction":"\"undone\"","seen":1,"at":1799411737190},"real-systems/night@1":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411739175},"new-replica/join@1":{"done":true,"tries":0,"hints":0,"prediction":"\"snapshot\"","seen":1,"at":1799411740003},"scaling-reads/sale@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411740484},"sharding/keys@4":{"done":true,"tries":0,"hints":1,"prediction":null,"seen":1,"at":1799411741403},"fresh-reads/setup@4":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411742034},"whole-region/dark@2":{"done":true,"tries":1,"hints":0,"prediction":"\"safe\"","seen":1,"at":1799411742682},"one-many-none/far@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411743222},"what-travels/bet@1":{"done":true,"tries":1,"hints":0,"prediction":"\"same\"","seen":1,"at":1799411743701},"search-index/order@1":{"done":true,"tries":1,"hints":0,"prediction":"\"both-old\"","seen":1,"at":1799411744736},"mine/look@1":{"done":true,"tries":0,"hints":1,"prediction":null,"seen":1,"at":1799411745183},"sync-or-async/say@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411745573},"sync-or-async/bet@3":{"done":true,"tries":1,"hints":0,"prediction":"\"mean\"","seen":1,"at":1799411745941},"sync-or-async/loss@3":{"done":true,"tries":1,"hints":0,"prediction":"\"none\"","seen":1,"at":1799411746696},"sync-or-async/answer@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411746923},"sync-or-async/moment@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411747187},"sync-or-async/hidden@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411747403},"sync-or-async/more@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411747583},"two-leaders/two@1":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411750994},"explain-leader-follower/say@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411751783},"explain-leader-follower/answer@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799411751763},"mine/bet@1":{"done":true,"tries":0,"hints":0,"prediction":"\"none\"","seen":1,"at":1799411757814},"mine/recall@1":{"done":false,"tries":1,"hints":0,"prediction":null,"seen":1,"at":1799411779050}},"quizzes":{"one-writer/check@3#find":{"stage":0,"due":1799498126816,"correct":"write","whys":{"first":"Any node can be the leader. A could hand that role to C.","any":"That''s how the airport ended up with two gates for one plane.","write":"That''s the difference: the `leader` accepts writes, and a `follower` refuses them.","silence":"Followers answer reads too. B just answered two of them."}},"the-log/recall@3#hour-away":{"stage":0,"due":1799498128024,"correct":"missing","whys":{"newest":"Then its log would have a hole, and it would no longer match the leader''s.","others":"Followers don''t compare their data with each other. Each one just replays the leader''s log.","any":"Older writes would then overwrite newer ones. A wrong order is how Ann''s door ended up open.","missing":"It replays them, as C did after its pause. If the `leader` no longer has them, the follower needs a fresh copy of all the data."}},"sync-or-async/more@3#p99":{"stage":0,"due":1799498147660,"correct":"all","whys":{"all":"That''s also why writes stop if the slow node dies.","quorum":"Quorum waits for the fastest three of the five, so the slow one doesn''t matter.","each":"A slow node only slows a write down if the leader waits for it."}}},"drills":{"explain-leader-follower":{"score":1,"of":6,"at":1799411751878,"times":1,"missed":["followers","system","purpose","trade-off","failure"]}},"challenges":{"two-leaders@1":{"best":2,"at":1799411750995}},"cases":{"bank-transfers":{"levels":{"ask":"junior","choose":"senior","predict":"staff","fail":"junior","operate":"senior"},"at":1799411754541,"times":1}},"plans":{"interview":{"date":"2027-01-15","at":1799411751303,"day":"2027-01-08","share":["question/explain-leader-follower","question/keep-consistent","question/handle-failover","question/pros-and-cons","question/real-system","question/write-heavy","case/ticket-shop"],"minutes":120,"level":null,"stack":null}},"lab":{"1":{"code":"# My own – “first” try\nclass Replica(Node):\n    def on_start(self):\n        self.early = {}\n\n    def on_write(self, request):\n        self.log.append(Entry(self.epoch, request.key, request.value))\n        for name in self.others:\n            self.send(name, \"copy\", at=len(self.log) - 1, entry=self.log[-1])\n        self.ok(request)\n\n    def on_copy(self, sender, at, entry):\n        self.early[at] = entry\n        while len(self.log) in self.early:\n            self.log.append(self.early.pop(len(self.log)))\n","passed":true,"hints":1,"at":1799411764766}},"practice":{"ok-wait-1":{"answer":"a","streak":0,"at":1799411765185,"text":"After 600 ms","hard":true,"mastered":false},"ok-wait-2":{"answer":"b","streak":1,"at":1799411765640,"text":"After 800 ms","hard":false,"mastered":false}}}');


--
-- Data for Name: room; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.room VALUES ('fb654dae7ad074170e771b668c3731a9b27e0fbecbd2f4c511d96ab0947b77af', '{"seed": null, "settings": {"healthy-reads": true, "discovery": "connections", "staggered-timeouts": true, "pre-vote": true, "leader-wait": 60000000, "send-delay": 500000}, "scenario": "calm-start", "lesson": null, "step": null, "place": null, "memory": {}, "kept": {}, "lanes": [], "file": null, "language": null, "version": 1, "case": null, "client_names": null, "what_if": null, "what_if_key": null, "presented_by": null, "recipe": null}', 20, 0, 1799411903.1294837, 2);
INSERT INTO public.room VALUES ('02a41d5f3794650cd3f9149107ad838b6cc1ccd8191e776a7a60c28aab6d8f9f-lesson', '{"seed": null, "settings": {}, "scenario": null, "lesson": "mine", "step": "bet", "place": null, "memory": {"answers": {"bet": "none"}, "measured": {}, "hints": {"look": 1}, "reached": ["look"], "shown": ["look"], "runs": [], "items": {}, "values": {}, "finished": ["look"], "revision": "eeb4e91db713a56d", "digests": {"question:bet": "40a89571"}}, "kept": {"mine": {"answers": {"bet": "none"}, "measured": {"bet": {"run:bet": 0}}, "hints": {"look": 1}, "reached": ["look"], "shown": ["look"], "runs": ["bet"], "items": {}, "values": {}, "finished": ["look", "bet"], "revision": "eeb4e91db713a56d", "digests": {"question:bet": "40a89571"}, "step": "bet", "position": 1}}, "lanes": [], "file": null, "language": null, "version": 1, "case": null, "client_names": null, "what_if": null, "what_if_key": null, "presented_by": null, "recipe": null}', 20, 0, 1799411895.4199643, 1);
INSERT INTO public.room VALUES ('cf29ed143bc469b4fbf686ff949d66c486fb89e646183fc7b5098c4354526e8f-compare', '{"seed": null, "settings": {}, "scenario": null, "lesson": null, "step": null, "place": null, "memory": {}, "kept": {}, "lanes": [{"replication": "async"}, {"replication": "sync"}], "file": null, "language": null, "version": 1, "case": null, "client_names": null, "what_if": null, "what_if_key": null, "presented_by": null, "recipe": null}', 20, 0, 1799411895.0581093, 1);
INSERT INTO public.room VALUES ('62860f219fcb35de2dfc302baeb714e2a58c46cbded69a039ba6b5b175c7da65-case', '{"seed": null, "settings": {}, "scenario": null, "lesson": null, "step": null, "place": null, "memory": {}, "kept": {}, "lanes": [], "file": null, "language": null, "version": 1, "case": {"request": {"case": "my-case", "part": "break", "design": {"mode": "alone"}, "step": null, "probe": null, "finish": true, "trial": null}, "carried": {}}, "client_names": null, "what_if": null, "what_if_key": null, "presented_by": null, "recipe": null}', 10, 0, 1799411895.1450248, 1);


--
-- Data for Name: schema_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.schema_version VALUES (8);


--
-- Data for Name: secret; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.secret VALUES ('\x19cc6fc55d250b26baadc2ccaf7fe8ef7ec88262fa58252ed205e39b03921bf9');


--
-- Data for Name: student; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.student VALUES ('HCNCKG', 3, '38b08218b87358b39f409e548262943ef847ab40daac808b2614a699b7610899', 'Only joined', 1799411912.3279104, '', 0);
INSERT INTO public.student VALUES ('HCNCKG', 2, '384ef406ce9a2065483a32aa2801a507619bdadec83579950e8dade16636fb0e', 'Begun', 1799411912.4321651, '', 0);
INSERT INTO public.student VALUES ('HCNCKG', 1, 'd09d5edab18eb07d473dd4041b2fa88ff8c0b783ae3dbe70ad360670ee21fbaa', 'Finished', 1799411912.4614959, '', 0);
INSERT INTO public.student VALUES ('4ZN7QG', 1, 'aae774365efe66623b15129decb4fcc8af757c41f46ead76cd0be65281119be8', 'Late', 1799411915.5846539, '49d6b1d915eee66552c4cf859e40460d8101e5203cdd7c0e981b039d016d5eed ', 0);
INSERT INTO public.student VALUES ('SATCBP', 1, 'aaed6c74fb31469030eb53f2882226615f592996399f106cd667580de6e2a07b', 's100', 1799411915.63394, '', 0);
INSERT INTO public.student VALUES ('SATCBP', 2, '793269eb173adcd7bed4f8f0adf1b03688d1a265ba3b1489752b4ca283003cad', 's100', 1799411915.638166, '', 1);


--
-- Data for Name: student_answer; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.student_answer VALUES ('HCNCKG', 1, 'before', 'wait', '0ec605c14264037e', 'ms-630', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 1, 'before', 'stale', '0ec605c14264037e', 'old', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 1, 'before', 'behind', '0ec605c14264037e', 'c-few', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 1, 'before', 'loss', '0ec605c14264037e', 'n-2', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 1, 'before', 'election', '0ec605c14264037e', 'b-gone', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 1, 'before', 'groups', '0ec605c14264037e', 'everywhere', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 1, 'before', 'leaders', '0ec605c14264037e', 'at-each', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 1, 'before', 'fencing', '0ec605c14264037e', 'keeps', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 1, 'before', 'retry', '0ec605c14264037e', 'n-4', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 1, 'before', 'mistake', '0ec605c14264037e', 'one', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 1, 'lessons/mine', 'bet', 'eeb4e91db713a56d', 'none', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 1, 'lessons/mine', 'later', 'eeb4e91db713a56d', 'at-once', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 2, 'before', 'wait', '198153d738c84f6f', 'ms-20', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 2, 'before', 'stale', '198153d738c84f6f', 'new', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 2, 'before', 'behind', '198153d738c84f6f', 'c-few', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 2, 'before', 'loss', '198153d738c84f6f', 'n-9', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 2, 'before', 'election', '198153d738c84f6f', 'c-kept', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 2, 'before', 'groups', '198153d738c84f6f', 'with-a', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 2, 'before', 'leaders', '198153d738c84f6f', 'at-each', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 2, 'before', 'fencing', '198153d738c84f6f', 'refuses', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 2, 'before', 'retry', '198153d738c84f6f', 'n-0', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 2, 'before', 'mistake', '198153d738c84f6f', 'every', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 2, 'lessons/mine', 'bet', 'eeb4e91db713a56d', 'both', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 2, 'lessons/mine', 'later', 'eeb4e91db713a56d', 'after', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 1, 'after', 'wait', '198153d738c84f6f', 'ms-20', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 1, 'after', 'stale', '198153d738c84f6f', 'new', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 1, 'after', 'behind', '198153d738c84f6f', 'c-few', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 1, 'after', 'loss', '198153d738c84f6f', 'n-9', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 1, 'after', 'election', '198153d738c84f6f', 'c-kept', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 1, 'after', 'groups', '198153d738c84f6f', 'with-a', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 1, 'after', 'leaders', '198153d738c84f6f', 'at-each', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 1, 'after', 'fencing', '198153d738c84f6f', 'refuses', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 1, 'after', 'retry', '198153d738c84f6f', 'n-0', 1);
INSERT INTO public.student_answer VALUES ('HCNCKG', 1, 'after', 'mistake', '198153d738c84f6f', 'every', 1);
INSERT INTO public.student_answer VALUES ('4ZN7QG', 1, 'lessons/mine', 'bet', 'eeb4e91db713a56d', 'both', 1);
INSERT INTO public.student_answer VALUES ('4ZN7QG', 1, 'lessons/mine', 'later', 'eeb4e91db713a56d', 'after', 1);
INSERT INTO public.student_answer VALUES ('4ZN7QG', 1, 'practice/ok-wait-7-8', 'q7', 'b6663bdfd1cb574e', 'a', 1);


--
-- Data for Name: student_steps; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.student_steps VALUES ('HCNCKG', 1, 'lessons/mine', 'look bet recall keep', 1799411912.3846953);
INSERT INTO public.student_steps VALUES ('HCNCKG', 2, 'lessons/mine', 'look', 1799411912.4321651);
INSERT INTO public.student_steps VALUES ('HCNCKG', 1, 'lab/copy', 'passed', 1799411912.4427946);
INSERT INTO public.student_steps VALUES ('4ZN7QG', 1, 'lab/copy', 'passed', 1799411912.506096);
INSERT INTO public.student_steps VALUES ('4ZN7QG', 1, 'lessons/mine', 'bet', 1799411915.5778444);
INSERT INTO public.student_steps VALUES ('SATCBP', 1, 'lab/copy', 'passed', 1799411915.63394);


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


