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
    used_at double precision NOT NULL,
    has_counts bigint DEFAULT 0 NOT NULL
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
-- Name: mirror; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.mirror (
    visitor text NOT NULL,
    used_at double precision NOT NULL,
    size bigint NOT NULL,
    versions text NOT NULL,
    records text NOT NULL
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
    branch bigint DEFAULT 1 NOT NULL,
    kept_bytes bigint DEFAULT 0 NOT NULL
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
    choice bigint DEFAULT 0 NOT NULL,
    expires_at double precision DEFAULT 0 NOT NULL,
    is_apart bigint DEFAULT 0 NOT NULL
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

INSERT INTO public.answer VALUES ('7RM8F', 5, 1, '17fbeaa7ae1cd7d2544a', 1);
INSERT INTO public.answer VALUES ('7RM8F', 5, 1, '9d22cf24de117505088f', 2);
INSERT INTO public.answer VALUES ('7RM8F', 5, 1, 'eb0554820f8dd1a576e6', 2);
INSERT INTO public.answer VALUES ('7RM8F', 14, 1, '17fbeaa7ae1cd7d2544a', 2);
INSERT INTO public.answer VALUES ('7RM8F', 14, 1, '9d22cf24de117505088f', 1);
INSERT INTO public.answer VALUES ('H98RJ', 5, 1, '253a5cbfd6105153d8eb', 1);
INSERT INTO public.answer VALUES ('H98RJ', 5, 1, 'fe9ee7cefc092e9f22de', 2);
INSERT INTO public.answer VALUES ('H98RJ', 5, 1, '37bdb40e51109492e299', 2);
INSERT INTO public.answer VALUES ('H98RJ', 14, 1, '253a5cbfd6105153d8eb', 2);
INSERT INTO public.answer VALUES ('H98RJ', 14, 1, 'fe9ee7cefc092e9f22de', 1);
INSERT INTO public.answer VALUES ('PP6DV', 1, 1, 'a6ecd092fe1bb4dcbf06', 2);
INSERT INTO public.answer VALUES ('PP6DV', 1, 1, '006537ef25a4a62ca781', 2);
INSERT INTO public.answer VALUES ('PP6DV', 1, 1, '17475b2c6efd4f9f1d62', 1);
INSERT INTO public.answer VALUES ('PP6DV', 2, 1, 'a6ecd092fe1bb4dcbf06', 1);
INSERT INTO public.answer VALUES ('PP6DV', 2, 1, '006537ef25a4a62ca781', 2);
INSERT INTO public.answer VALUES ('PP6DV', 6, 1, 'a6ecd092fe1bb4dcbf06', 1);
INSERT INTO public.answer VALUES ('PP6DV', 6, 1, '006537ef25a4a62ca781', 2);
INSERT INTO public.answer VALUES ('PP6DV', 6, 1, '17475b2c6efd4f9f1d62', 2);
INSERT INTO public.answer VALUES ('PP6DV', 14, 1, 'a6ecd092fe1bb4dcbf06', 2);
INSERT INTO public.answer VALUES ('PP6DV', 14, 1, '006537ef25a4a62ca781', 1);


--
-- Data for Name: branch; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.branch VALUES ('892a789bb3590b3ad134746f113de2f7d541933a0422c01388b34d7351907ee6', 1, 'main', NULL, 0, 337, 21520214);
INSERT INTO public.branch VALUES ('892a789bb3590b3ad134746f113de2f7d541933a0422c01388b34d7351907ee6', 2, 'partition A client 1 | B C client 2', 1, 1500000, 388, 21738037);
INSERT INTO public.branch VALUES ('168eb871f1d57e9f960331aa88b7afe7ee4e969b1a6d66260a03aa3871cc72eb-compare', 1, 'main', NULL, 0, 282, 5220694);
INSERT INTO public.branch VALUES ('56b90123540b5dbec49ec68a4df1c353c20719f22bc5f415c219ae778609af70-case', 1, 'main', NULL, 0, 1910, 9235733);
INSERT INTO public.branch VALUES ('1ce61e557b5d58e2f396dc27d2034ccb102a1c0790fc6100092df10b132f626b-lesson', 1, 'main', NULL, 0, 66, 286575);
INSERT INTO public.branch VALUES ('136a4a49743af6338240e7acc77da5d34b7242ec4633f342621cef6f203fa1ad-lesson', 1, 'main', NULL, 0, 109, 2157087);


--
-- Data for Name: command; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.command VALUES ('892a789bb3590b3ad134746f113de2f7d541933a0422c01388b34d7351907ee6', 1, 1, 1292548, 'write x 2');
INSERT INTO public.command VALUES ('168eb871f1d57e9f960331aa88b7afe7ee4e969b1a6d66260a03aa3871cc72eb-compare', 1, 1, 74937, 'write x 1');
INSERT INTO public.command VALUES ('1ce61e557b5d58e2f396dc27d2034ccb102a1c0790fc6100092df10b132f626b-lesson', 1, 1, 0, 'lesson run bet');
INSERT INTO public.command VALUES ('892a789bb3590b3ad134746f113de2f7d541933a0422c01388b34d7351907ee6', 1, 2, 4193297, 'kill leader');
INSERT INTO public.command VALUES ('892a789bb3590b3ad134746f113de2f7d541933a0422c01388b34d7351907ee6', 1, 3, 17733307, 'write x 3');
INSERT INTO public.command VALUES ('892a789bb3590b3ad134746f113de2f7d541933a0422c01388b34d7351907ee6', 2, 1, 1500000, 'partition A client 1 | B C client 2');
INSERT INTO public.command VALUES ('892a789bb3590b3ad134746f113de2f7d541933a0422c01388b34d7351907ee6', 2, 2, 1500000, 'write z 9 to A');
INSERT INTO public.command VALUES ('892a789bb3590b3ad134746f113de2f7d541933a0422c01388b34d7351907ee6', 2, 3, 14121498, 'heal');


--
-- Data for Name: hall; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.hall VALUES ('7RM8F', 'c506a405f55044448592c0931597eb54d947fa12d6cdef4a16fc5f7a3fd3da7f', '68fe6f52681949e36cbea9aded84c67842d63ab2f35fd4013bd1fc5fdaec5525', '{"title": "Every kind of item \u2013 Woche 3", "minutes": 45, "entries": [{"item": {"kind": "lesson", "name": "lost-after-ok", "steps": ["orders", "bet"], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "The OK that didn''t last", "minutes": 8, "notes": "Ask for <hands> first.\nThen \u201cwhy?\u201d", "line": 6}, {"item": {"kind": "scenario", "name": "", "steps": [], "text": "version: 1\ntitle: The power cut\nsettings: { replication: async }\nscript: [cut A B, cut A C, write x 2, wait until last_write.ok, stop, kill A, wait until leader != none]\npredict:\n  ask: A is about to die. How many writes will be lost?\n  measure: { probe: lost }\n  options:\n    - { id: none, text: None, match: x == 0, why: Only A had x=2. }\n    - { id: one, text: One, match: x == 1 }\n", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": "The power cut"}, "title": "The power cut", "minutes": 4, "notes": "", "line": 12}, {"item": {"kind": "join", "name": "", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "How to vote", "minutes": 2, "notes": "", "line": 24}, {"item": {"kind": "lesson", "name": "one-writer", "steps": ["meet"], "text": "", "language": "de", "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "Einer schreibt, viele haben Kopien", "minutes": 1, "notes": "", "line": 25}, {"item": {"kind": "question", "name": "my-question", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "My question", "minutes": 14, "notes": "", "line": 27}, {"item": {"kind": "scenario", "name": "quorum-survives", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "With a quorum, a dead leader costs no data", "minutes": 4, "notes": "", "line": 28}, {"item": {"kind": "link", "name": "", "steps": [], "text": "/play?v=1&seed=7&do=1000:write+x+1;2500:kill+A&end=4000", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "A shared run", "minutes": 3, "notes": "", "line": 29}, {"item": {"kind": "compare", "name": "", "steps": [], "text": "scenario=power-failure&runs=async,quorum", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "Async and Quorum, side by side", "minutes": 4, "notes": "", "line": 30}, {"item": {"kind": "story", "name": "leader-dies", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "The leader dies, default settings", "minutes": 5, "notes": "", "line": 31}, {"item": {"kind": "playground", "name": "", "steps": [], "text": "/play?v=1&seed=7&set=nodes:5", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "Playground", "minutes": 5, "notes": "", "line": 32}, {"item": {"kind": "slide", "name": "", "steps": [], "text": "# Two ways to say OK\n\n- **Async**: at once", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "Two ways to say OK", "minutes": 2, "notes": "", "line": 33}, {"item": {"kind": "poll", "name": "", "steps": [], "text": "Five nodes. How many can fail?", "language": null, "options": ["One", "Two", "Three"], "answer": "Two", "why": "The other three are a majority.", "votes": [], "title": ""}, "title": "Five nodes. How many can fail?", "minutes": 2, "notes": "", "line": 37}, {"item": {"kind": "pdf", "name": "talk.pdf", "steps": [], "text": "0460bae86dc0dddf 1 2", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "talk.pdf, pages 1\u20132", "minutes": 2, "notes": "", "line": 41}, {"item": {"kind": "lesson", "name": "ok-wait-17", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "How long does the OK wait?", "minutes": 5, "notes": "", "line": 42}, {"item": {"kind": "try", "name": "sync-or-async", "steps": [], "text": "kafka", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "Sync or async?", "minutes": 4, "notes": "", "line": 43}, {"item": {"kind": "end", "name": "", "steps": [], "text": "Count the copies.", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "The end", "minutes": 1, "notes": "", "line": 45}], "about": "Two votes, and one item of each other kind.", "terms": "", "draft": ""}', '{"position": {"number": 15, "item": 1, "slide": "run/ask/bet", "vote": "1/bet/2", "is_asking": true, "is_told": false, "last_told": null, "is_blank": false, "shows_join": false, "is_what_if": false, "is_ended": true, "live_item": null, "address": null, "played_ms": 0, "live_number": 0, "what_if_us": null, "what_if_side": "", "runs": {"0/orders/run/orders/0": {"part": "The OK that didn''t last", "title": "Replay the orders: The last two seconds", "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8&end=2540&digest=a34faa"}, "0/bet/run/crash/0": {"part": "The OK that didn''t last", "title": "A loses its power and its network, and you make B the new `leader`. Which orders will be missing?", "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8;2540:cut+A+B;2540:cut+A+C;2540:cut+A+client+1;2540:kill+A;3940:promote+freshest&end=5990&digest=538bad"}}, "session": 1, "edition": 0}, "clock": {"seconds": 4.850340366363525, "since": null, "is_paused": false}, "votes": {"0/bet/4": {"id": 5, "question": "A loses its power and its network, and you make B the new `leader`. Which orders will be missing?", "options": ["None. All eight got their `OK`.", "None. A has already sent all eight.", "The last three, from `x=6` to `x=8`.", "The last five, from `x=4` to `x=8`."], "right": [3], "rounds": [[2, 5, 0, 0]], "is_open": false, "offers_second": true, "asks_for_hands": false, "picked": null, "picture": {"kind": "cluster", "recording": "97ca2d9f503952c4500e34a5", "is_plain": true, "topics": ["what-ok-promises", "lag", "acknowledged-write", "recovery-point"], "focus": {"targets": [], "dim": true, "logs": "columns", "entries": 8, "gauge": "none", "shows": [], "values": []}, "history": "93e0dd9d42d412a0be646d84"}, "happened": "3 orders are `lost`, and nobody gets an error.", "why": ["`OK` only meant that A had the order.", "A had sent them, but a message can still get lost on the way.", "", "C is missing five, but one copy on the new `leader` is enough. The other nodes copy from it."], "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8;2540:cut+A+B;2540:cut+A+C;2540:cut+A+client+1;2540:kill+A;3940:promote+freshest&end=5990&digest=538bad", "premise": "", "session": 1}, "1/bet/2": {"id": 14, "question": "A is about to die. How many writes will be lost?", "options": ["None", "One"], "right": [2], "rounds": [[4, 1]], "is_open": true, "offers_second": true, "asks_for_hands": false, "picked": null, "picture": {"kind": "cluster", "recording": "8470211053f0f204b1a5ba1c", "is_plain": true, "history": "05a46d306f1c68738e32adf9"}, "happened": "", "why": [], "link": null, "premise": "", "session": 1}}}', 1, 1799577925.8743153, 1);
INSERT INTO public.hall VALUES ('H98RJ', '51d121229185f446d8a4324998fdd4239a79534f01b5e6ce6e151e745edd8fc6', '68fe6f52681949e36cbea9aded84c67842d63ab2f35fd4013bd1fc5fdaec5525', '{"title": "Every kind of item \u2013 Woche 3", "minutes": 45, "entries": [{"item": {"kind": "lesson", "name": "lost-after-ok", "steps": ["orders", "bet"], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "The OK that didn''t last", "minutes": 8, "notes": "Ask for <hands> first.\nThen \u201cwhy?\u201d", "line": 6}, {"item": {"kind": "scenario", "name": "", "steps": [], "text": "version: 1\ntitle: The power cut\nsettings: { replication: async }\nscript: [cut A B, cut A C, write x 2, wait until last_write.ok, stop, kill A, wait until leader != none]\npredict:\n  ask: A is about to die. How many writes will be lost?\n  measure: { probe: lost }\n  options:\n    - { id: none, text: None, match: x == 0, why: Only A had x=2. }\n    - { id: one, text: One, match: x == 1 }\n", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": "The power cut"}, "title": "The power cut", "minutes": 4, "notes": "", "line": 12}, {"item": {"kind": "join", "name": "", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "How to vote", "minutes": 2, "notes": "", "line": 24}, {"item": {"kind": "lesson", "name": "one-writer", "steps": ["meet"], "text": "", "language": "de", "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "Einer schreibt, viele haben Kopien", "minutes": 1, "notes": "", "line": 25}, {"item": {"kind": "question", "name": "my-question", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "My question", "minutes": 14, "notes": "", "line": 27}, {"item": {"kind": "scenario", "name": "quorum-survives", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "With a quorum, a dead leader costs no data", "minutes": 4, "notes": "", "line": 28}, {"item": {"kind": "link", "name": "", "steps": [], "text": "/play?v=1&seed=7&do=1000:write+x+1;2500:kill+A&end=4000", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "A shared run", "minutes": 3, "notes": "", "line": 29}, {"item": {"kind": "compare", "name": "", "steps": [], "text": "scenario=power-failure&runs=async,quorum", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "Async and Quorum, side by side", "minutes": 4, "notes": "", "line": 30}, {"item": {"kind": "story", "name": "leader-dies", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "The leader dies, default settings", "minutes": 5, "notes": "", "line": 31}, {"item": {"kind": "playground", "name": "", "steps": [], "text": "/play?v=1&seed=7&set=nodes:5", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "Playground", "minutes": 5, "notes": "", "line": 32}, {"item": {"kind": "slide", "name": "", "steps": [], "text": "# Two ways to say OK\n\n- **Async**: at once", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "Two ways to say OK", "minutes": 2, "notes": "", "line": 33}, {"item": {"kind": "poll", "name": "", "steps": [], "text": "Five nodes. How many can fail?", "language": null, "options": ["One", "Two", "Three"], "answer": "Two", "why": "The other three are a majority.", "votes": [], "title": ""}, "title": "Five nodes. How many can fail?", "minutes": 2, "notes": "", "line": 37}, {"item": {"kind": "pdf", "name": "talk.pdf", "steps": [], "text": "0460bae86dc0dddf 1 2", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "talk.pdf, pages 1\u20132", "minutes": 2, "notes": "", "line": 41}, {"item": {"kind": "lesson", "name": "ok-wait-17", "steps": [], "text": "", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "How long does the OK wait?", "minutes": 5, "notes": "", "line": 42}, {"item": {"kind": "try", "name": "sync-or-async", "steps": [], "text": "kafka", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "Sync or async?", "minutes": 4, "notes": "", "line": 43}, {"item": {"kind": "end", "name": "", "steps": [], "text": "Count the copies.", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "The end", "minutes": 1, "notes": "", "line": 45}], "about": "Two votes, and one item of each other kind.", "terms": "", "draft": ""}', '{"position": {"number": 14, "item": 1, "slide": "run/ask/bet", "vote": "1/bet/2", "is_asking": true, "is_told": false, "last_told": null, "is_blank": false, "shows_join": false, "is_what_if": false, "is_ended": false, "live_item": null, "address": null, "played_ms": 0, "live_number": 0, "what_if_us": null, "what_if_side": "", "runs": {"0/orders/run/orders/0": {"part": "The OK that didn''t last", "title": "Replay the orders: The last two seconds", "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8&end=2540&digest=a34faa"}, "0/bet/run/crash/0": {"part": "The OK that didn''t last", "title": "A loses its power and its network, and you make B the new `leader`. Which orders will be missing?", "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8;2540:cut+A+B;2540:cut+A+C;2540:cut+A+client+1;2540:kill+A;3940:promote+freshest&end=5990&digest=538bad"}}, "session": 1, "edition": 0}, "clock": {"seconds": 0.0, "since": 1799577926.2329135, "is_paused": false}, "votes": {"0/bet/4": {"id": 5, "question": "A loses its power and its network, and you make B the new `leader`. Which orders will be missing?", "options": ["None. All eight got their `OK`.", "None. A has already sent all eight.", "The last three, from `x=6` to `x=8`.", "The last five, from `x=4` to `x=8`."], "right": [3], "rounds": [[2, 5, 0, 0]], "is_open": false, "offers_second": true, "asks_for_hands": false, "picked": null, "picture": {"kind": "cluster", "recording": "97ca2d9f503952c4500e34a5", "is_plain": true, "topics": ["what-ok-promises", "lag", "acknowledged-write", "recovery-point"], "focus": {"targets": [], "dim": true, "logs": "columns", "entries": 8, "gauge": "none", "shows": [], "values": []}, "history": "93e0dd9d42d412a0be646d84"}, "happened": "3 orders are `lost`, and nobody gets an error.", "why": ["`OK` only meant that A had the order.", "A had sent them, but a message can still get lost on the way.", "", "C is missing five, but one copy on the new `leader` is enough. The other nodes copy from it."], "link": "/play?v=1&seed=11&set=failover:manual,jitter:0,clients:1&do=0:latency+clients+30ms;0:latency+A+B+500ms;0:latency+B+C+500ms;0:latency+A+C+930ms;1000:write+x+1;1200:write+x+2;1400:write+x+3;1600:write+x+4;1800:write+x+5;2000:write+x+6;2200:write+x+7;2400:write+x+8;2540:cut+A+B;2540:cut+A+C;2540:cut+A+client+1;2540:kill+A;3940:promote+freshest&end=5990&digest=538bad", "premise": "", "session": 1}, "1/bet/2": {"id": 14, "question": "A is about to die. How many writes will be lost?", "options": ["None", "One"], "right": [2], "rounds": [[4, 1]], "is_open": true, "offers_second": true, "asks_for_hands": false, "picked": null, "picture": {"kind": "cluster", "recording": "8470211053f0f204b1a5ba1c", "is_plain": true, "history": "05a46d306f1c68738e32adf9"}, "happened": "", "why": [], "link": null, "premise": "", "session": 1}}}', 0, 1799577931.1380463, 1);
INSERT INTO public.hall VALUES ('PP6DV', '93609af00a6510cda52f3d492d9877b5126e2e4695d95d3a9c66506dce7daebd', 'ff11e9a759876868d0fc5ca0fe5d8526c56ad0b49e7a5d1fc40d5a95b842983b', '{"title": "My own demo", "minutes": 11, "entries": [{"item": {"kind": "slide", "name": "", "steps": [], "text": "# Week 4", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": ""}, "title": "Week 4", "minutes": 2, "notes": "", "line": 1}, {"item": {"kind": "poll", "name": "", "steps": [], "text": "Is a replica a backup?", "language": null, "options": ["Yes", "No"], "answer": "No", "why": "", "votes": [], "title": ""}, "title": "Is a replica a backup?", "minutes": 2, "notes": "", "line": 1}, {"item": {"kind": "scenario", "name": "", "steps": [], "text": "version: 1\ntitle: Three nodes\nsystem: textbook\nseed: 1\nsettings: {send-delay: 2s}\nscript:\n- {stop: A is the leader. The mode is Async.}\n- {at: 1s, do: write x 2}\n- {stop: Watch <A> \u2013 it has \u201cx\u201d.}\n- start slides\n- {at: 5s, do: write x 3}\n- {stop: ''Client 1 has its OK. x=3 is only on A: its copies haven''''t left yet.''}\n- predict:\n    id: survives-2-at-2\n    premise: The mode is Async. Next, we kill A.\n    ask: Does x=3 survive?\n    measure: {probe: op(2).lost}\n    options:\n    - {id: option-1, text: ''Yes, it survives'', match: not x}\n    - {id: option-2, text: ''No, it''''s lost'', match: x, why: ''Replication was asynchronous, so A said OK to x=3 before any follower had it. The copies of x=3 were still waiting to leave A. Then A died, and C took over without it.''}\n- {at: 6s, do: kill A}\n- {stop: ''We kill A. C is the new leader. x=3 got an OK, but C doesn''''t have it.''}\n- answer\n- {at: 20s, do: restart A}\n- {stop: ''We restart A. A discards x=3: it isn''''t in the leader''''s log.''}\n- predict:\n    id: read-3-at-4\n    premise: The mode is Async. Next, we read x.\n    ask: What does the read of x return?\n    measure: {probe: op(3).result}\n    options:\n    - {id: option-1, text: No value, match: x == none}\n    - {id: option-2, text: x=2, match: x == \"2\", why: ''Replication was asynchronous, so A said OK to x=3 before any follower had it. The copies of x=3 were still waiting to leave A. Then A died, and C took over without it: that''''s why the read found x=2.''}\n    - {id: option-3, text: x=3, match: x == \"3\"}\n- {at: 28s, do: read x}\n- {stop: ''Client 1 gets x=2 from C. There''''s no sign of x=3, which got an OK.''}\n- answer\n- end slides\n- {at: 30s, do: write y 1}\n- wait 6s\n- {stop: y=1 is on all three nodes.}\n", "language": null, "options": [], "answer": "", "why": "", "votes": [], "title": "Two questions"}, "title": "Two questions", "minutes": 7, "notes": "", "line": 1}], "about": "", "terms": "", "draft": "week4"}', '{"position": {"number": 15, "item": 2, "slide": "run/ask/read-3-at-4", "vote": "2/read-3-at-4/3", "is_asking": true, "is_told": false, "last_told": null, "is_blank": false, "shows_join": false, "is_what_if": false, "is_ended": false, "live_item": null, "address": null, "played_ms": 0, "live_number": 0, "what_if_us": null, "what_if_side": "", "runs": {"seen/0": {"part": "Two questions", "title": "Two questions", "link": "/play?v=1&set=send-delay:2s&do=1000:write+x+2;5000:write+x+3;6000:kill+A;20000:restart+A;28000:read+x&end=29253.059&digest=85431e"}, "seen/1": {"part": "Two questions", "title": "Does x=3 survive?", "link": "/play?v=1&set=send-delay:2s&do=1000:write+x+2;5000:write+x+3;6000:kill+A&end=20000&digest=644ef0"}}, "session": 2, "edition": 1}, "clock": {"seconds": 0.0, "since": 1799577931.812287, "is_paused": false}, "votes": {"0/poll/2/1": {"id": 1, "question": "Is a copy a backup?", "options": ["Yes", "No"], "right": [2], "rounds": [[1, 6]], "is_open": false, "offers_second": true, "asks_for_hands": false, "picked": null, "picture": null, "happened": "", "why": [], "link": null, "premise": "", "session": 1}, "poll-4a032a67e9d9a26c/poll/2": {"id": 2, "question": "Is a copy a backup?", "options": ["Yes", "No"], "right": [2], "rounds": [[3, 4]], "is_open": false, "offers_second": true, "asks_for_hands": false, "picked": null, "picture": null, "happened": "", "why": [], "link": null, "premise": "", "session": 2}, "2/survives-2-at-2/2": {"id": 6, "question": "Does x=3 survive?", "options": ["Yes, it survives", "No, it''s lost"], "right": [2], "rounds": [[2, 5]], "is_open": false, "offers_second": true, "asks_for_hands": false, "picked": null, "picture": {"kind": "cluster", "recording": "cdc0cef1ee68d677914b0643", "is_plain": true, "is_moment": true, "history": "5bb81e6015948c719bb58b3d"}, "happened": "No, it''s lost", "why": ["", "Replication was asynchronous, so A said OK to x=3 before any follower had it. The copies of x=3 were still waiting to leave A. Then A died, and C took over without it."], "link": "/play?v=1&set=send-delay:2s&do=1000:write+x+2;5000:write+x+3;6000:kill+A&end=20000&digest=644ef0", "premise": "The mode is Async. Next, we kill A.", "session": 2}, "2/read-3-at-4/3": {"id": 14, "question": "What does the read of x return?", "options": ["No value", "x=2", "x=3"], "right": [2], "rounds": [[4, 1, 0]], "is_open": true, "offers_second": true, "asks_for_hands": false, "picked": null, "picture": {"kind": "cluster", "recording": "06d31b58abbbddcda313ea9b", "is_plain": true, "is_moment": true, "history": "5bb81e6015948c719bb58b3d"}, "happened": "", "why": [], "link": null, "premise": "The mode is Async. Next, we read x.", "session": 2}}}', 0, 1799577934.9108593, 1);


--
-- Data for Name: homework; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.homework VALUES ('7UGPV9', '0321ac62c733c13a4a700097f80fd16f22bfc966f59a3da58eb9d7c532a46ea1', 'Week 1', '["lessons/mine", "lab/copy"]', 1, 1, 0, 1816861536.004211, 3, '{}', 0, '');
INSERT INTO public.homework VALUES ('T7BBHQ', 'd373f09e633cc8c852ab06f34fbfa801d66933800db2735f9e627da7de0dbc32', 'All term', '["lessons/mine", "practice/ok-wait-7-8"]', 1, 0, 0, 1816861536.5823097, 1, '{"lessons/mine": 1799577939.630741}', 1, '');
INSERT INTO public.homework VALUES ('9KPR3H', 'c9595702edcf3b5ea635a8854ff16aadd57906025d0e4f29a81211c583ca99da', 'Homework', '["lab/copy"]', 1, 0, 0, 1816861539.887758, 2, '{}', 0, 'Student number');
INSERT INTO public.homework VALUES ('WV3NKJ', '85a2d9aebe3faa5c408d6f397a6233312f44477688efee1667a67a241d72db13', 'Homework', '["lab/copy", "lab/wait"]', 1, 0, 0, 1816861539.980054, 2, '{}', 0, '');


--
-- Data for Name: item_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.item_version VALUES ('7UGPV9', '198153d738c84f6f', '{"item": "form-a", "title": "The ten-question check, form A", "minutes": 0, "steps": [], "questions": {"wait": {"step": "", "ask": "Waiting for an OK", "premise": "", "options": {"ms-20": {"text": "About 20 ms", "belief": ""}, "ms-120": {"text": "About 120 ms", "belief": ""}, "ms-300": {"text": "About 300 ms", "belief": ""}, "ms-760": {"text": "About 760 ms", "belief": ""}}, "right": ["ms-120"]}, "stale": {"step": "", "ask": "Reading from a follower after the OK", "premise": "", "options": {"new": {"text": "The new price, straight from its own copy", "belief": ""}, "checked": {"text": "The new price, after checking with the others", "belief": ""}, "error": {"text": "An error, saying that its copy is out of date", "belief": ""}, "old": {"text": "The old price, straight from its own copy", "belief": ""}}, "right": ["old"]}, "behind": {"step": "", "ask": "Why a follower falls behind", "premise": "", "options": {"c-few": {"text": "C, by a few changes", "belief": ""}, "c-many": {"text": "C, by over a hundred changes", "belief": ""}, "b-few": {"text": "B, by a few changes", "belief": ""}, "b-many": {"text": "B, by over a hundred changes", "belief": ""}}, "right": ["c-many"]}, "loss": {"step": "", "ask": "Writes lost in a failover", "premise": "", "options": {"n-9": {"text": "9", "belief": ""}, "n-8": {"text": "8", "belief": ""}, "n-6": {"text": "6", "belief": ""}, "n-3": {"text": "3", "belief": ""}}, "right": ["n-6"]}, "election": {"step": "", "ask": "Elections after an OK", "premise": "", "options": {"c-kept": {"text": "C leads, and the booking is kept", "belief": ""}, "c-gone": {"text": "C leads, and the booking is gone", "belief": ""}, "d-kept": {"text": "D leads, and the booking is kept", "belief": ""}, "d-gone": {"text": "D leads, and the booking is gone", "belief": ""}}, "right": ["c-kept"]}, "groups": {"step": "", "ask": "Majorities in a split network", "premise": "", "options": {"with-a": {"text": "Only the student in North", "belief": ""}, "largest": {"text": "Only the student in West", "belief": ""}, "nowhere": {"text": "Not one of the students", "belief": ""}, "everywhere": {"text": "Each of the three students", "belief": ""}}, "right": ["nowhere"]}, "leaders": {"step": "", "ask": "Split brain", "premise": "", "options": {"at-each": {"text": "Each of the three travellers", "belief": ""}, "at-a": {"text": "Only the traveller at A", "belief": ""}, "at-first": {"text": "Only the traveller at B", "belief": ""}, "at-newest": {"text": "Only the traveller at C", "belief": ""}}, "right": ["at-each"]}, "fencing": {"step": "", "ask": "Fencing an old leader", "premise": "", "options": {"refuses": {"text": "A refuses it, and stores nothing", "belief": ""}, "stores": {"text": "A stores it, but never says OK", "belief": ""}, "loses": {"text": "A says OK, but it''s lost later", "belief": ""}, "keeps": {"text": "A says OK, and leads again", "belief": ""}}, "right": ["stores"]}, "retry": {"step": "", "ask": "Retrying without an answer", "premise": "", "options": {"n-0": {"text": "None", "belief": ""}, "n-1": {"text": "One", "belief": ""}, "n-2": {"text": "Two", "belief": ""}, "n-3": {"text": "Three", "belief": ""}}, "right": ["n-2"]}, "mistake": {"step": "", "ask": "Replicas and backups", "premise": "", "options": {"every": {"text": "All three, thanks to C", "belief": ""}, "followers": {"text": "Only the followers", "belief": ""}, "one": {"text": "Only C, which was away", "belief": ""}, "nobody": {"text": "Not one of the three", "belief": ""}}, "right": ["nobody"]}}, "measured": {}}', 1);
INSERT INTO public.item_version VALUES ('7UGPV9', '0ec605c14264037e', '{"item": "form-b", "title": "The ten-question check, form B", "minutes": 0, "steps": [], "questions": {"wait": {"step": "", "ask": "Waiting for an OK", "premise": "", "options": {"ms-630": {"text": "About 630 ms", "belief": ""}, "ms-250": {"text": "About 250 ms", "belief": ""}, "ms-90": {"text": "About 90 ms", "belief": ""}, "ms-30": {"text": "About 30 ms", "belief": ""}}, "right": ["ms-90"]}, "stale": {"step": "", "ask": "Reading from a follower after the OK", "premise": "", "options": {"old": {"text": "The old date, straight from its own copy", "belief": ""}, "new": {"text": "The new date, straight from its own copy", "belief": ""}, "checked": {"text": "The new date, after checking with the others", "belief": ""}, "error": {"text": "An error, saying that its copy is out of date", "belief": ""}}, "right": ["old"]}, "behind": {"step": "", "ask": "Why a follower falls behind", "premise": "", "options": {"c-few": {"text": "C, by a few changes", "belief": ""}, "c-many": {"text": "C, by over a hundred changes", "belief": ""}, "b-few": {"text": "B, by a few changes", "belief": ""}, "b-many": {"text": "B, by over a hundred changes", "belief": ""}}, "right": ["b-many"]}, "loss": {"step": "", "ask": "Writes lost in a failover", "premise": "", "options": {"n-2": {"text": "2", "belief": ""}, "n-5": {"text": "5", "belief": ""}, "n-7": {"text": "7", "belief": ""}, "n-10": {"text": "10", "belief": ""}}, "right": ["n-5"]}, "election": {"step": "", "ask": "Elections after an OK", "premise": "", "options": {"b-gone": {"text": "B leads, and the contract is gone", "belief": ""}, "b-kept": {"text": "B leads, and the contract is kept", "belief": ""}, "d-gone": {"text": "D leads, and the contract is gone", "belief": ""}, "d-kept": {"text": "D leads, and the contract is kept", "belief": ""}}, "right": ["d-kept"]}, "groups": {"step": "", "ask": "Majorities in a split network", "premise": "", "options": {"everywhere": {"text": "Not one of the workers", "belief": ""}, "largest": {"text": "The workers in halls 2 and 3", "belief": ""}, "with-a": {"text": "The workers in halls 1 and 2", "belief": ""}, "nowhere": {"text": "Each of the three workers", "belief": ""}}, "right": ["nowhere"]}, "leaders": {"step": "", "ask": "Split brain", "premise": "", "options": {"at-each": {"text": "Each of the three customers", "belief": ""}, "at-a": {"text": "Only the customer at A", "belief": ""}, "at-newest": {"text": "Only the customer at B", "belief": ""}, "at-first": {"text": "Only the customer at C", "belief": ""}}, "right": ["at-each"]}, "fencing": {"step": "", "ask": "Fencing an old leader", "premise": "", "options": {"keeps": {"text": "A says OK, and leads again", "belief": ""}, "loses": {"text": "A says OK, but it''s lost later", "belief": ""}, "stores": {"text": "A stores it, but never says OK", "belief": ""}, "refuses": {"text": "A refuses it, and stores nothing", "belief": ""}}, "right": ["stores"]}, "retry": {"step": "", "ask": "Retrying without an answer", "premise": "", "options": {"n-4": {"text": "Four", "belief": ""}, "three": {"text": "Three", "belief": ""}, "n-1": {"text": "One", "belief": ""}, "n-0": {"text": "None", "belief": ""}}, "right": ["three"]}, "mistake": {"step": "", "ask": "Replicas and backups", "premise": "", "options": {"one": {"text": "Only A and C, not B", "belief": ""}, "nobody": {"text": "All three servers", "belief": ""}, "followers": {"text": "Only the leader", "belief": ""}, "every": {"text": "Not one of the three", "belief": ""}}, "right": ["nobody"]}}, "measured": {}}', 2);
INSERT INTO public.item_version VALUES ('7UGPV9', 'eeb4e91db713a56d', '{"item": "lessons/mine", "title": "Mine", "minutes": 5, "steps": ["look", "bet", "recall", "keep"], "questions": {"bet": {"step": "bet", "ask": "When the leader appends a write, how many followers have it?", "premise": "You''re about to send `y=1` to A.", "options": {"none": {"text": "None yet", "belief": ""}, "both": {"text": "Both of them", "belief": "All copies change at the same moment."}}, "right": ["none"]}, "later": {"step": "recall", "ask": "When does a follower have a write?", "premise": "", "options": {"at-once": {"text": "At the same moment as the leader", "belief": "All copies change at the same moment."}, "after": {"text": "One message later than the leader", "belief": ""}}, "right": ["after"]}}, "measured": {"bet": {"run:bet": 0}}}', 3);
INSERT INTO public.item_version VALUES ('7UGPV9', 'a3234c0d695034d43baa4c826d3a49f635c0493904c80da5f47dc931db6b3a4d', '{"item": "lab/copy", "title": "Lab, stage 1: Copy", "minutes": 15, "steps": ["passed"], "questions": {}, "measured": {}}', 4);
INSERT INTO public.item_version VALUES ('T7BBHQ', 'eeb4e91db713a56d', '{"item": "lessons/mine", "title": "Mine", "minutes": 5, "steps": ["look", "bet", "recall", "keep"], "questions": {"bet": {"step": "bet", "ask": "When the leader appends a write, how many followers have it?", "premise": "You''re about to send `y=1` to A.", "options": {"none": {"text": "None yet", "belief": ""}, "both": {"text": "Both of them", "belief": "All copies change at the same moment."}}, "right": ["none"]}, "later": {"step": "recall", "ask": "When does a follower have a write?", "premise": "", "options": {"at-once": {"text": "At the same moment as the leader", "belief": "All copies change at the same moment."}, "after": {"text": "One message later than the leader", "belief": ""}}, "right": ["after"]}}, "measured": {"bet": {"run:bet": 0}}}', 1);
INSERT INTO public.item_version VALUES ('T7BBHQ', 'a3234c0d695034d43baa4c826d3a49f635c0493904c80da5f47dc931db6b3a4d', '{"item": "lab/copy", "title": "Lab, stage 1: Copy", "minutes": 15, "steps": ["passed"], "questions": {}, "measured": {}}', 2);
INSERT INTO public.item_version VALUES ('T7BBHQ', 'b6663bdfd1cb574e', '{"item": "practice/ok-wait-7-8", "title": "Practice: How long does the OK wait? (7-8)", "minutes": 2, "steps": ["q7", "q8"], "questions": {"q7": {"step": "q7", "ask": "You write `x=1`. When does the `OK` come?", "premise": "A says `OK` only once all four followers have the write. Its messages take 1.2 s to B, 1 s to C, 1.4 s to D and 900 ms to E, and the replies take as long. B and C are down. Nothing else takes any time.", "options": {"a": {"text": "After 1.8 s", "belief": ""}, "b": {"text": "After 2 s", "belief": ""}, "c": {"text": "After 2.4 s", "belief": ""}, "d": {"text": "It doesn''t come", "belief": ""}}, "right": ["d"]}, "q8": {"step": "q8", "ask": "You write `x=1`. When does the `OK` come?", "premise": "A says `OK` only once any one follower has the write. Its messages take 1.1 s to B, 400 ms to C, 500 ms to D and 900 ms to E, and the replies take as long. Nothing else takes any time.", "options": {"a": {"text": "After 800 ms", "belief": ""}, "b": {"text": "After 1 s", "belief": ""}, "c": {"text": "After 1.8 s", "belief": ""}, "d": {"text": "After 2.2 s", "belief": "One slow replica always slows everything down."}}, "right": ["a"]}}, "measured": {"q7": {"run:q7-1": 4000000}, "q8": {"run:q8-1": 800000}}}', 3);
INSERT INTO public.item_version VALUES ('9KPR3H', 'a3234c0d695034d43baa4c826d3a49f635c0493904c80da5f47dc931db6b3a4d', '{"item": "lab/copy", "title": "Lab, stage 1: Copy", "minutes": 15, "steps": ["passed"], "questions": {}, "measured": {}}', 1);
INSERT INTO public.item_version VALUES ('WV3NKJ', 'a3234c0d695034d43baa4c826d3a49f635c0493904c80da5f47dc931db6b3a4d', '{"item": "lab/copy", "title": "Lab, stage 1: Copy", "minutes": 15, "steps": ["passed"], "questions": {}, "measured": {}}', 1);
INSERT INTO public.item_version VALUES ('WV3NKJ', '14303fccf4235a02ee6b065d87e8e077b2e30055095d669c31f04ee7eb8cc299', '{"item": "lab/wait", "title": "Lab, stage 2: Wait", "minutes": 15, "steps": ["passed"], "questions": {}, "measured": {}}', 2);


--
-- Data for Name: mirror; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.mirror VALUES ('29b791a3b2ac1183bbb39f1a8f92ac70cc7acfb79b264865ac3e32b648f5612a', 1799577935.6669428, 18546, '[["oneport",1],["another",1]]', '{"progress/steps/whole-pattern/one@2":"{\"done\":true,\"tries\":0,\"hints\":1,\"prediction\":null,\"seen\":1,\"at\":1799577461579}","progress/steps/whole-pattern/followers@2":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577462480}","path":"pattern","progress/steps/whole-pattern/copy@2":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577463098}","progress/steps/whole-pattern/reads@2":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577464994}","progress/steps/whole-pattern/stale@2":"{\"done\":true,\"tries\":1,\"hints\":0,\"prediction\":\"\\\"new\\\"\",\"seen\":1,\"at\":1799577465787}","progress/steps/whole-pattern/consistent@2":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577466495}","progress/steps/whole-pattern/failover@2":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":\"\\\"old\\\"\",\"seen\":1,\"at\":1799577470535}","progress/steps/whole-pattern/back@2":"{\"done\":true,\"tries\":1,\"hints\":0,\"prediction\":\"\\\"leads\\\"\",\"seen\":1,\"at\":1799577476344}","progress/steps/whole-pattern/sync@2":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577478304}","progress/steps/whole-pattern/kept@2":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577481039}","progress/steps/whole-pattern/stopped@2":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577482157}","progress/steps/whole-pattern/resumed@2":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577486666}","progress/steps/whole-pattern/writes@2":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":\"\\\"ten\\\"\",\"seen\":1,\"at\":1799577490313}","progress/steps/whole-pattern/shards@2":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577498367}","progress/steps/whole-pattern/names@2":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577499074}","progress/steps/whole-pattern/draw@2":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577499542}","progress/steps/whole-pattern/keep@2":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577499848}","progress/steps/one-writer/alone@3":"{\"done\":true,\"tries\":0,\"hints\":1,\"prediction\":null,\"seen\":1,\"at\":1799577501851}","progress/steps/one-writer/copy@3":"{\"done\":true,\"tries\":0,\"hints\":1,\"prediction\":null,\"seen\":1,\"at\":1799577502863}","progress/steps/one-writer/meet@3":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577504696}","progress/steps/one-writer/bet@3":"{\"done\":true,\"tries\":1,\"hints\":0,\"prediction\":\"\\\"stored\\\"\",\"seen\":1,\"at\":1799577507675}","progress/steps/one-writer/roles@3":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":\"\\\"sends\\\"\",\"seen\":1,\"at\":1799577508936}","progress/steps/one-writer/read@3":"{\"done\":false,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577509475}","progress/steps/one-writer/check@3":"{\"done\":true,\"tries\":2,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577509894}","progress/steps/one-writer/keep@3":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577510075}","progress/quizzes/one-writer/check@3#find":"{\"stage\":0,\"due\":1799663909894,\"correct\":\"write\",\"whys\":{\"first\":\"Any node can be the leader. A could hand that role to C.\",\"any\":\"That''s how the airport ended up with two gates for one plane.\",\"write\":\"That''s the difference: the `leader` accepts writes, and a `follower` refuses them.\",\"silence\":\"Followers answer reads too. B just answered two of them.\"}}","progress/steps/the-log/twice@3":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577512092}","progress/steps/the-log/pause@3":"{\"done\":true,\"tries\":1,\"hints\":0,\"prediction\":\"\\\"stays\\\"\",\"seen\":1,\"at\":1799577514405}","progress/steps/the-log/order@3":"{\"done\":false,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577514713}","progress/steps/the-log/recall@3":"{\"done\":true,\"tries\":3,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577516141}","progress/steps/the-log/task@3":"{\"done\":true,\"tries\":0,\"hints\":1,\"prediction\":null,\"seen\":1,\"at\":1799577518230}","progress/quizzes/the-log/recall@3#hour-away":"{\"stage\":0,\"due\":1799663916141,\"correct\":\"missing\",\"whys\":{\"newest\":\"Then its log would have a hole, and it would no longer match the leader''s.\",\"others\":\"Followers don''t compare their data with each other. Each one just replays the leader''s log.\",\"any\":\"Older writes would then overwrite newer ones. A wrong order is how Ann''s door ended up open.\",\"missing\":\"It replays them, as C did after its pause. If the `leader` no longer has them, the follower needs a fresh copy of all the data.\"}}","progress/steps/the-log/keep@3":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577519368}","progress/steps/what-ok-promises/all@4":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577522424}","progress/steps/lag/moved@4":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577525499}","progress/steps/lost-after-ok/orders@5":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577529477}","progress/steps/my-own-write/mine@4":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577533685}","progress/steps/dead-or-quiet/night@4":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577537528}","progress/steps/failover/night@5":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577539638}","progress/steps/outage/automatic@2":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577541422}","progress/steps/who-wins/vote@3":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577543807}","progress/steps/elections/vote@5":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577545925}","progress/steps/split-brain/cut@3":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577548475}","progress/steps/make-sure-its-dead/promote@2":"{\"done\":true,\"tries\":1,\"hints\":0,\"prediction\":\"\\\"refused\\\"\",\"seen\":1,\"at\":1799577551762}","progress/steps/old-leader-returns/tail@4":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577554731}","progress/steps/partitions/cut@3":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577557162}","progress/steps/safe-retries/bet@2":"{\"done\":true,\"tries\":1,\"hints\":0,\"prediction\":\"\\\"undone\\\"\",\"seen\":1,\"at\":1799577560243}","progress/steps/real-systems/night@1":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577563228}","progress/steps/new-replica/join@1":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":\"\\\"snapshot\\\"\",\"seen\":1,\"at\":1799577566012}","progress/steps/scaling-reads/sale@3":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577571370}","sliders/scaling-reads/sale":"{\"values\":\"sale-at-4,sale-at-8,sale-at-12,sale-at-14,sale-at-20,sale-at-24,sale-at-28\",\"place\":0,\"explored\":[0,6],\"hasSeenAnswer\":true}","progress/steps/sharding/keys@4":"{\"done\":true,\"tries\":0,\"hints\":1,\"prediction\":null,\"seen\":1,\"at\":1799577575155}","progress/steps/fresh-reads/setup@4":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577577557}","progress/steps/whole-region/dark@2":"{\"done\":true,\"tries\":1,\"hints\":0,\"prediction\":\"\\\"safe\\\"\",\"seen\":1,\"at\":1799577580867}","progress/steps/one-many-none/far@2":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577582922}","progress/steps/what-travels/bet@1":"{\"done\":true,\"tries\":1,\"hints\":0,\"prediction\":\"\\\"same\\\"\",\"seen\":1,\"at\":1799577585325}","progress/steps/search-index/order@1":"{\"done\":true,\"tries\":1,\"hints\":0,\"prediction\":\"\\\"both-old\\\"\",\"seen\":1,\"at\":1799577589022}","progress/steps/mine/look@1":"{\"done\":true,\"tries\":0,\"hints\":1,\"prediction\":null,\"seen\":1,\"at\":1799577591958}","progress/steps/sync-or-async/say@3":"{\"done\":false,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577593772}","progress/steps/sync-or-async/bet@3":"{\"done\":true,\"tries\":1,\"hints\":0,\"prediction\":\"\\\"mean\\\"\",\"seen\":1,\"at\":1799577595019}","question-place/sync-or-async":"answer compare","progress/steps/sync-or-async/loss@3":"{\"done\":true,\"tries\":1,\"hints\":0,\"prediction\":\"\\\"none\\\"\",\"seen\":1,\"at\":1799577597066}","progress/steps/sync-or-async/answer@3":"{\"done\":false,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":2,\"at\":1799577614218}","progress/steps/sync-or-async/moment@3":"{\"done\":false,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577598216}","progress/steps/sync-or-async/hidden@3":"{\"done\":false,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577598782}","progress/steps/sync-or-async/more@3":"{\"done\":false,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577599218}","progress/quizzes/sync-or-async/more@3#p99":"{\"stage\":0,\"due\":1799663999411,\"correct\":\"all\",\"whys\":{\"all\":\"That''s also why writes stop if the slow node dies.\",\"quorum\":\"Quorum waits for the fastest three of the five, so the slow one doesn''t matter.\",\"each\":\"A slow node only slows a write down if the leader waits for it.\"}}","progress/steps/two-leaders/two@1":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577603391}","progress/challenges/two-leaders@1":"{\"best\":2,\"at\":1799577603402}","progress/plans/interview":"{\"date\":\"2027-01-17\",\"at\":1799577605483,\"day\":\"2027-01-10\",\"share\":[\"question/explain-leader-follower\",\"question/keep-consistent\",\"question/handle-failover\",\"question/pros-and-cons\",\"question/real-system\",\"question/write-heavy\",\"question/find-the-leader\",\"question/acks-all\"],\"minutes\":90,\"level\":\"senior\",\"stack\":\"kafka\"}","progress/steps/explain-leader-follower/say@3":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577608951}","progress/steps/explain-leader-follower/answer@3":"{\"done\":false,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577608772}","progress/drills/explain-leader-follower":"{\"score\":1,\"of\":4,\"at\":1799577609399,\"times\":1,\"missed\":[\"heading/copies\",\"heading/reads\",\"heading/redundant\"],\"blank\":false}","question-place/explain-leader-follower":"answer compare","taken/question:explain-leader-follower:answer":"","progress/steps/my-question/answer@1":"{\"done\":false,\"tries\":0,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577610662}","progress/follow_ups/my-question/1":"{\"had\":false,\"at\":1799577612033}","question-place/my-question":"answer compare","taken/question:my-question:more:follow-up-1":"","taken/question:sync-or-async:more:follow-up-1":"","progress/follow_ups/sync-or-async/1":"{\"had\":true,\"at\":1799577615557}","progress/cases/bank-transfers":"{\"levels\":{\"ask\":\"junior\",\"choose\":\"senior\",\"predict\":\"staff\",\"fail\":\"junior\",\"operate\":\"senior\"},\"at\":1799577623660,\"times\":1}","lecture-drafts/fhx1kf12d0wfz":"[{\"head\":{\"version\":1,\"title\":\"My own demo\"},\"entries\":[{\"fields\":{\"scenario_file\":\"version: 1\\ntitle: Three nodes\\nsystem: textbook\\nseed: 1\\nsettings: {send-delay: 2s}\\nscript:\\n- {stop: A is the leader. The mode is Async.}\\n- {at: 1s, do: write x 2}\\n- {stop: Watch <A> – it has “x”.}\\n- start slides\\n- {at: 5s, do: write x 3}\\n- {stop: ''Client 1 has its OK. x=3 is only on A: its copies haven''''t left yet.''}\\n- predict:\\n    id: survives-2-at-2\\n    premise: The mode is Async. Next, we kill A.\\n    ask: Does x=3 survive?\\n    measure: {probe: op(2).lost}\\n    options:\\n    - {id: option-1, text: ''Yes, it survives'', match: not x}\\n    - {id: option-2, text: ''No, it''''s lost'', match: x, why: ''Replication was asynchronous, so A said OK to x=3 before any follower had it. The copies of x=3 were still waiting to leave A. Then A died, and C took over without it.''}\\n- {at: 6s, do: kill A}\\n- {stop: ''We kill A. C is the new leader. x=3 got an OK, but C doesn''''t have it.''}\\n- answer\\n- {at: 20s, do: restart A}\\n- {stop: ''We restart A. A discards x=3: it isn''''t in the leader''''s log.''}\\n- predict:\\n    id: read-3-at-4\\n    premise: The mode is Async. Next, we read x.\\n    ask: What does the read of x return?\\n    measure: {probe: op(3).result}\\n    options:\\n    - {id: option-1, text: No value, match: x == none}\\n    - {id: option-2, text: x=2, match: x == \\\"2\\\", why: ''Replication was asynchronous, so A said OK to x=3 before any follower had it. The copies of x=3 were still waiting to leave A. Then A died, and C took over without it: that''''s why the read found x=2.''}\\n    - {id: option-3, text: x=3, match: x == \\\"3\\\"}\\n- {at: 28s, do: read x}\\n- {stop: ''Client 1 gets x=2 from C. There''''s no sign of x=3, which got an OK.''}\\n- answer\\n- end slides\\n- {at: 30s, do: write y 1}\\n- wait 6s\\n- {stop: y=1 is on all three nodes.}\\n\"},\"own\":{\"title\":\"Three nodes\",\"minutes\":7,\"problem\":null,\"warnings\":[]}}],\"editedAtMs\":1799577626021}]","lecture-drafts/v8wkjg1t2dglb":"[{\"head\":{\"minutes\":50,\"title\":\"Only a <title>\"},\"entries\":[],\"editedAtMs\":1799577625727}]","lecture-drafts/14u24fr1p2xjjt":"[{\"head\":{\"version\":1,\"title\":\"Every kind of item – Woche 3\",\"about\":\"Two votes, and one item of each other kind.\",\"minutes\":45},\"entries\":[{\"fields\":{\"lesson\":\"lost-after-ok\",\"steps\":[\"orders\",\"bet\"],\"minutes\":8,\"notes\":\"Ask for <hands> first.\\nThen “why?”\"},\"own\":{\"title\":\"The OK that didn''t last\",\"minutes\":6,\"problem\":null,\"warnings\":[]}},{\"fields\":{\"scenario_file\":\"version: 1\\ntitle: The power cut\\nsettings: { replication: async }\\nscript: [cut A B, cut A C, write x 2, wait until last_write.ok, stop, kill A, wait until leader != none]\\npredict:\\n  ask: A is about to die. How many writes will be lost?\\n  measure: { probe: lost }\\n  options:\\n    - { id: none, text: None, match: x == 0, why: Only A had x=2. }\\n    - { id: one, text: One, match: x == 1 }\\n\",\"title\":\"The power cut\"},\"own\":{\"title\":\"The power cut\",\"minutes\":4,\"problem\":null,\"warnings\":[]}},{\"fields\":{\"show\":\"join\"},\"own\":{\"title\":\"How to vote\",\"minutes\":2,\"problem\":null,\"warnings\":[]}},{\"fields\":{\"lesson\":\"one-writer\",\"steps\":[\"meet\"],\"language\":\"de\"},\"own\":{\"title\":\"Einer schreibt, viele haben Kopien\",\"minutes\":1,\"problem\":null,\"warnings\":[]}},{\"fields\":{\"question\":\"my-question\"},\"own\":{\"title\":\"My question\",\"minutes\":14,\"problem\":null,\"warnings\":[]}},{\"fields\":{\"scenario\":\"quorum-survives\"},\"own\":{\"title\":\"With a quorum, a dead leader costs no data\",\"minutes\":4,\"problem\":null,\"warnings\":[]}},{\"fields\":{\"link\":\"/play?v=1&seed=7&do=1000:write+x+1;2500:kill+A&end=4000\"},\"own\":{\"title\":\"A shared run\",\"minutes\":3,\"problem\":null,\"warnings\":[]}},{\"fields\":{\"compare\":\"scenario=power-failure&runs=async,quorum\"},\"own\":{\"title\":\"Async and Quorum, side by side\",\"minutes\":4,\"problem\":null,\"warnings\":[]}},{\"fields\":{\"story\":\"leader-dies\"},\"own\":{\"title\":\"The leader dies, default settings\",\"minutes\":5,\"problem\":null,\"warnings\":[]}},{\"fields\":{\"playground\":\"/play?v=1&seed=7&set=nodes:5\"},\"own\":{\"title\":\"Playground\",\"minutes\":5,\"problem\":null,\"warnings\":[]}},{\"fields\":{\"slide\":\"# Two ways to say OK\\n\\n- **Async**: at once\"},\"own\":{\"title\":\"Two ways to say OK\",\"minutes\":2,\"problem\":null,\"warnings\":[]}},{\"fields\":{\"poll\":\"Five nodes. How many can fail?\",\"options\":[\"One\",\"Two\",\"Three\"],\"answer\":\"Two\",\"why\":\"The other three are a majority.\"},\"own\":{\"title\":\"Five nodes. How many can fail?\",\"minutes\":2,\"problem\":null,\"warnings\":[]}},{\"fields\":{\"pdf\":\"talk.pdf\",\"digest\":\"0460bae86dc0dddf\",\"pages\":\"1-2\"},\"own\":{\"title\":\"talk.pdf, pages 1–2\",\"minutes\":2,\"problem\":null,\"warnings\":[]}},{\"fields\":{\"lesson\":\"ok-wait-17\"},\"own\":{\"title\":\"How long does the OK wait?\",\"minutes\":5,\"problem\":null,\"warnings\":[]}},{\"fields\":{\"try\":\"sync-or-async\",\"system\":\"kafka\"},\"own\":{\"title\":\"Sync or async?\",\"minutes\":4,\"problem\":null,\"warnings\":[]}},{\"fields\":{\"end\":\"Count the copies.\"},\"own\":{\"title\":\"The end\",\"minutes\":1,\"problem\":null,\"warnings\":[]}}],\"editedAtMs\":1799577628016}]","progress/steps/mine/bet@1":"{\"done\":true,\"tries\":0,\"hints\":0,\"prediction\":\"\\\"none\\\"\",\"seen\":1,\"at\":1799577639990}","progress/lab/1":"{\"code\":\"# My own – “first” try\\nclass Replica(Node):\\n    def on_start(self):\\n        self.early = {}\\n\\n    def on_write(self, request):\\n        self.log.append(Entry(self.epoch, request.key, request.value))\\n        for name in self.others:\\n            self.send(name, \\\"copy\\\", at=len(self.log) - 1, entry=self.log[-1])\\n        self.ok(request)\\n\\n    def on_copy(self, sender, at, entry):\\n        self.early[at] = entry\\n        while len(self.log) in self.early:\\n            self.log.append(self.early.pop(len(self.log)))\\n\",\"passed\":true,\"hints\":1,\"at\":1799577673797,\"others\":[\"# From my <other> laptop\"]}","progress/practice/ok-wait-1":"{\"answer\":\"a\",\"text\":\"After 600 ms\",\"hard\":true,\"streak\":0,\"at\":1799577675919,\"mastered\":false}","progress/practice/ok-wait-2":"{\"answer\":\"b\",\"text\":\"After 800 ms\",\"hard\":false,\"streak\":1,\"at\":1799577678686,\"mastered\":false}","progress/steps/mine/recall@1":"{\"done\":false,\"tries\":1,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577710832}","changes/9-ihnaji":"{\"steps mine/recall@1\":[null,{\"done\":false,\"tries\":1,\"hints\":0,\"prediction\":null,\"seen\":1,\"at\":1799577710832}]}"}');
INSERT INTO public.mirror VALUES ('8250e7209575f645bf75dfb0314974b368d2ccd310e39fd951ea9cfb90fdd3cb', 1799577935.7414863, 0, '', '');


--
-- Data for Name: owner; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.owner VALUES ('892a789bb3590b3ad134746f113de2f7d541933a0422c01388b34d7351907ee6', 1799577911657218, 1799577911.6572182);
INSERT INTO public.owner VALUES ('168eb871f1d57e9f960331aa88b7afe7ee4e969b1a6d66260a03aa3871cc72eb-compare', 1799577911691182, 1799577911.6911826);
INSERT INTO public.owner VALUES ('56b90123540b5dbec49ec68a4df1c353c20719f22bc5f415c219ae778609af70-case', 1799577911727900, 1799577911.7279005);
INSERT INTO public.owner VALUES ('1ce61e557b5d58e2f396dc27d2034ccb102a1c0790fc6100092df10b132f626b-lesson', 1799577911759290, 1799577911.7592902);
INSERT INTO public.owner VALUES ('7RM8F', 1799577920974809, 1799577920.9748092);
INSERT INTO public.owner VALUES ('H98RJ', 1799577926174224, 1799577926.174224);
INSERT INTO public.owner VALUES ('PP6DV', 1799577931325262, 1799577931.3252623);
INSERT INTO public.owner VALUES ('136a4a49743af6338240e7acc77da5d34b7242ec4633f342621cef6f203fa1ad-lesson', 1799577935009133, 1799577935.0091333);


--
-- Data for Name: progress; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.progress VALUES ('EQ7QPLC5', 1799577935.530697, '{"version":1,"steps":{"whole-pattern/one@2":{"done":true,"tries":0,"hints":1,"prediction":null,"seen":1,"at":1799577461579},"whole-pattern/followers@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577462480},"whole-pattern/copy@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577463098},"whole-pattern/reads@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577464994},"whole-pattern/stale@2":{"done":true,"tries":1,"hints":0,"prediction":"\"new\"","seen":1,"at":1799577465787},"whole-pattern/consistent@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577466495},"whole-pattern/failover@2":{"done":true,"tries":0,"hints":0,"prediction":"\"old\"","seen":1,"at":1799577470535},"whole-pattern/back@2":{"done":true,"tries":1,"hints":0,"prediction":"\"leads\"","seen":1,"at":1799577476344},"whole-pattern/sync@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577478304},"whole-pattern/kept@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577481039},"whole-pattern/stopped@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577482157},"whole-pattern/resumed@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577486666},"whole-pattern/writes@2":{"done":true,"tries":0,"hints":0,"prediction":"\"ten\"","seen":1,"at":1799577490313},"whole-pattern/shards@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577498367},"whole-pattern/names@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577499074},"whole-pattern/draw@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577499542},"whole-pattern/keep@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577499848},"one-writer/alone@3":{"done":true,"tries":0,"hints":1,"prediction":null,"seen":1,"at":1799577501851},"one-writer/copy@3":{"done":true,"tries":0,"hints":1,"prediction":null,"seen":1,"at":1799577502863},"one-writer/meet@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577504696},"one-writer/bet@3":{"done":true,"tries":1,"hints":0,"prediction":"\"stored\"","seen":1,"at":1799577507675},"one-writer/roles@3":{"done":true,"tries":0,"hints":0,"prediction":"\"sends\"","seen":1,"at":1799577508936},"one-writer/read@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577509475},"one-writer/check@3":{"done":true,"tries":2,"hints":0,"prediction":null,"seen":1,"at":1799577509894},"one-writer/keep@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577510075},"the-log/twice@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577512092},"the-log/pause@3":{"done":true,"tries":1,"hints":0,"prediction":"\"stays\"","seen":1,"at":1799577514405},"the-log/order@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577514713},"the-log/recall@3":{"done":true,"tries":3,"hints":0,"prediction":null,"seen":1,"at":1799577516141},"the-log/task@3":{"done":true,"tries":0,"hints":1,"prediction":null,"seen":1,"at":1799577518230},"the-log/keep@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577519368},"what-ok-promises/all@4":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577522424},"lag/moved@4":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577525499},"lost-after-ok/orders@5":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577529477},"my-own-write/mine@4":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577533685},"dead-or-quiet/night@4":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577537528},"failover/night@5":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577539638},"outage/automatic@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577541422},"who-wins/vote@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577543807},"elections/vote@5":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577545925},"split-brain/cut@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577548475},"make-sure-its-dead/promote@2":{"done":true,"tries":1,"hints":0,"prediction":"\"refused\"","seen":1,"at":1799577551762},"old-leader-returns/tail@4":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577554731},"partitions/cut@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577557162},"safe-retries/bet@2":{"done":true,"tries":1,"hints":0,"prediction":"\"undone\"","seen":1,"at":1799577560243},"real-systems/night@1":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577563228},"new-replica/join@1":{"done":true,"tries":0,"hints":0,"prediction":"\"snapshot\"","seen":1,"at":1799577566012},"scaling-reads/sale@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577571370},"sharding/keys@4":{"done":true,"tries":0,"hints":1,"prediction":null,"seen":1,"at":1799577575155},"fresh-reads/setup@4":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577577557},"whole-region/dark@2":{"done":true,"tries":1,"hints":0,"prediction":"\"safe\"","seen":1,"at":1799577580867},"one-many-none/far@2":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577582922},"what-travels/bet@1":{"done":true,"tries":1,"hints":0,"prediction":"\"same\"","seen":1,"at":1799577585325},"search-index/order@1":{"done":true,"tries":1,"hints":0,"prediction":"\"both-old\"","seen":1,"at":1799577589022},"mine/look@1":{"done":true,"tries":0,"hints":1,"prediction":null,"seen":1,"at":1799577591958},"sync-or-async/say@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577593772},"sync-or-async/bet@3":{"done":true,"tries":1,"hints":0,"prediction":"\"mean\"","seen":1,"at":1799577595019},"sync-or-async/loss@3":{"done":true,"tries":1,"hints":0,"prediction":"\"none\"","seen":1,"at":1799577597066},"sync-or-async/answer@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":2,"at":1799577614218},"sync-or-async/moment@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577598216},"sync-or-async/hidden@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577598782},"sync-or-async/more@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577599218},"two-leaders/two@1":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577603391},"explain-leader-follower/say@3":{"done":true,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577608951},"explain-leader-follower/answer@3":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577608772},"my-question/answer@1":{"done":false,"tries":0,"hints":0,"prediction":null,"seen":1,"at":1799577610662},"mine/bet@1":{"done":true,"tries":0,"hints":0,"prediction":"\"none\"","seen":1,"at":1799577639990},"mine/recall@1":{"done":false,"tries":1,"hints":0,"prediction":null,"seen":1,"at":1799577710832}},"quizzes":{"one-writer/check@3#find":{"stage":0,"due":1799663909894,"correct":"write","whys":{"first":"Any node can be the leader. A could hand that role to C.","any":"That''s how the airport ended up with two gates for one plane.","write":"That''s the difference: the `leader` accepts writes, and a `follower` refuses them.","silence":"Followers answer reads too. B just answered two of them."}},"the-log/recall@3#hour-away":{"stage":0,"due":1799663916141,"correct":"missing","whys":{"newest":"Then its log would have a hole, and it would no longer match the leader''s.","others":"Followers don''t compare their data with each other. Each one just replays the leader''s log.","any":"Older writes would then overwrite newer ones. A wrong order is how Ann''s door ended up open.","missing":"It replays them, as C did after its pause. If the `leader` no longer has them, the follower needs a fresh copy of all the data."}},"sync-or-async/more@3#p99":{"stage":0,"due":1799663999411,"correct":"all","whys":{"all":"That''s also why writes stop if the slow node dies.","quorum":"Quorum waits for the fastest three of the five, so the slow one doesn''t matter.","each":"A slow node only slows a write down if the leader waits for it."}}},"drills":{"explain-leader-follower":{"score":1,"of":4,"at":1799577609399,"times":1,"missed":["heading/copies","heading/reads","heading/redundant"],"blank":false}},"follow_ups":{"my-question/1":{"had":false,"at":1799577612033},"sync-or-async/1":{"had":true,"at":1799577615557}},"challenges":{"two-leaders@1":{"best":2,"at":1799577603402}},"cases":{"bank-transfers":{"levels":{"ask":"junior","choose":"senior","predict":"staff","fail":"junior","operate":"senior"},"at":1799577623660,"times":1}},"plans":{"interview":{"date":"2027-01-17","at":1799577605483,"day":"2027-01-10","share":["question/explain-leader-follower","question/keep-consistent","question/handle-failover","question/pros-and-cons","question/real-system","question/write-heavy","question/find-the-leader","question/acks-all"],"minutes":90,"level":"senior","stack":"kafka"}},"lab":{"1":{"code":"# My own – “first” try\nclass Replica(Node):\n    def on_start(self):\n        self.early = {}\n\n    def on_write(self, request):\n        self.log.append(Entry(self.epoch, request.key, request.value))\n        for name in self.others:\n            self.send(name, \"copy\", at=len(self.log) - 1, entry=self.log[-1])\n        self.ok(request)\n\n    def on_copy(self, sender, at, entry):\n        self.early[at] = entry\n        while len(self.log) in self.early:\n            self.log.append(self.early.pop(len(self.log)))\n","passed":true,"hints":1,"at":1799577673797,"others":["# From my <other> laptop"]}},"practice":{"ok-wait-1":{"answer":"a","streak":0,"at":1799577675919,"text":"After 600 ms","hard":true,"mastered":false},"ok-wait-2":{"answer":"b","streak":1,"at":1799577678686,"text":"After 800 ms","hard":false,"mastered":false}}}');


--
-- Data for Name: room; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.room VALUES ('892a789bb3590b3ad134746f113de2f7d541933a0422c01388b34d7351907ee6', '{"seed": null, "settings": {"healthy-reads": true, "discovery": "connections", "staggered-timeouts": true, "pre-vote": true, "leader-wait": 60000000, "send-delay": 500000}, "scenario": "calm-start", "lesson": null, "step": null, "place": null, "memory": {}, "kept": {}, "lanes": [], "file": null, "language": null, "version": 1, "case": null, "client_names": null, "what_if": null, "what_if_key": null, "presented_by": null, "recipe": null}', 20, 0, 1799577920.5527852, 2, 0);
INSERT INTO public.room VALUES ('168eb871f1d57e9f960331aa88b7afe7ee4e969b1a6d66260a03aa3871cc72eb-compare', '{"seed": null, "settings": {}, "scenario": null, "lesson": null, "step": null, "place": null, "memory": {}, "kept": {}, "lanes": [{"replication": "async"}, {"replication": "sync"}], "file": null, "language": null, "version": 1, "case": null, "client_names": null, "what_if": null, "what_if_key": null, "presented_by": null, "recipe": null}', 20, 0, 1799577912.442944, 1, 0);
INSERT INTO public.room VALUES ('56b90123540b5dbec49ec68a4df1c353c20719f22bc5f415c219ae778609af70-case', '{"seed": null, "settings": {}, "scenario": null, "lesson": null, "step": null, "place": null, "memory": {}, "kept": {}, "lanes": [], "file": null, "language": null, "version": 1, "case": {"request": {"case": "my-case", "part": "break", "design": {"mode": "alone"}, "step": null, "probe": null, "finish": true, "trial": null}, "carried": {}}, "client_names": null, "what_if": null, "what_if_key": null, "presented_by": null, "recipe": null}', 10, 0, 1799577912.6160436, 1, 0);
INSERT INTO public.room VALUES ('1ce61e557b5d58e2f396dc27d2034ccb102a1c0790fc6100092df10b132f626b-lesson', '{"seed": null, "settings": {}, "scenario": null, "lesson": "mine", "step": "bet", "place": null, "memory": {"answers": {"bet": "none"}, "measured": {}, "hints": {"look": 1}, "reached": ["look"], "shown": ["look"], "runs": [], "items": {}, "values": {}, "finished": ["look"], "revision": "eeb4e91db713a56d", "digests": {"question:bet": "40a89571"}}, "kept": {"mine": {"answers": {"bet": "none"}, "measured": {"bet": {"run:bet": 0}}, "hints": {"look": 1}, "reached": ["look"], "shown": ["look"], "runs": ["bet"], "items": {}, "values": {}, "finished": ["look", "bet"], "revision": "eeb4e91db713a56d", "digests": {"question:bet": "40a89571"}, "step": "bet", "position": 1}}, "lanes": [], "file": null, "language": null, "version": 1, "case": null, "client_names": null, "what_if": null, "what_if_key": null, "presented_by": null, "recipe": null}', 20, 0, 1799577912.7161155, 1, 0);
INSERT INTO public.room VALUES ('136a4a49743af6338240e7acc77da5d34b7242ec4633f342621cef6f203fa1ad-lesson', '{"seed": null, "settings": {}, "scenario": null, "lesson": "mine", "step": "recall", "place": null, "memory": {}, "kept": {"mine/look": {"revision": "eeb4e91db713a56d", "step": "look", "place": null, "commands": [[41778, "read y"]], "now_us": 2070027, "speed": 20.0, "playing": false, "is_finished": false}, "mine": {"answers": {}, "measured": {"bet": {"run:bet": 0}}, "hints": {}, "reached": [], "shown": [], "runs": [], "items": {}, "values": {}, "finished": [], "revision": "eeb4e91db713a56d", "digests": {"question:bet": "40a89571"}, "step": "recall", "position": 2}}, "lanes": [], "file": null, "language": null, "version": 1, "case": null, "client_names": null, "what_if": null, "what_if_key": null, "presented_by": null, "recipe": null}', 20, 0, 1799577935.5167842, 1, 0);


--
-- Data for Name: schema_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.schema_version VALUES (9);


--
-- Data for Name: secret; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.secret VALUES ('\x6adfda03a8639094bdc1ce02d8cd1f5c0c264b036fbf8bd72950613cecd8e7ce');


--
-- Data for Name: student; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.student VALUES ('7UGPV9', 3, 'dcd1537f8e77967e6cf94b14e966868cc8bd2c059c69b3e1e32fc7b9ad7d4e5c', 'Only joined', 1799577936.2055464, '', 0, 1816857936.212299, 0);
INSERT INTO public.student VALUES ('7UGPV9', 2, '9d11169935a710b0aabf10486f6a550a5a158a185851a08b9793a3cd88c8e6e4', 'Begun', 1799577936.4135194, '', 0, 1816857936.4135218, 0);
INSERT INTO public.student VALUES ('7UGPV9', 1, '06df63534fbeedc6b020e9481f929bc1ef8096a6cb483b4ac14e3312308c8f57', 'Finished', 1799577936.5126534, '', 0, 1816857936.5126565, 0);
INSERT INTO public.student VALUES ('T7BBHQ', 1, 'fc15cd13125e3c12b39a1a3157f10516c5b36cf5909fa1c6cb36c7cc48d986cc', 'Late', 1799577939.8415017, 'e39f889cd96cec7821a045d552d09d7012ae565fdb9d88b0ab9a69bb26dd906f ', 0, 1816857939.8415027, 0);
INSERT INTO public.student VALUES ('9KPR3H', 1, '51cfe64a9026712ff2fb02f3227f55d9d82a96fee9eddd92bff64e6f8ab0dd2d', 's100', 1799577939.9074163, '', 0, 1816857939.9074168, 0);
INSERT INTO public.student VALUES ('9KPR3H', 2, '9f7f84c11c367dc55ac5e7fb4c8c9a785f50c540b325d7799c768c6b04cadcd6', 's100', 1799577939.9260502, '', 1, 1816857939.928445, 1);
INSERT INTO public.student VALUES ('WV3NKJ', 1, 'd494c25c12229047a036269c7f7f606ab832bfe9743392686d9a57e424e19a63', 'Kim Lee', 1799577940.0018642, '', 0, 1816857940.001865, 0);
INSERT INTO public.student VALUES ('WV3NKJ', 2, '35bdc959556c408438eb17b6c63061057a97d067e0a14fbc62da1aada0a3fa95', 'Kim Lee', 1799577940.035339, '', 0, 1816857940.0353396, 1);


--
-- Data for Name: student_answer; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.student_answer VALUES ('7UGPV9', 1, 'before', 'wait', '0ec605c14264037e', 'ms-630', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 1, 'before', 'stale', '0ec605c14264037e', 'old', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 1, 'before', 'behind', '0ec605c14264037e', 'c-few', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 1, 'before', 'loss', '0ec605c14264037e', 'n-2', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 1, 'before', 'election', '0ec605c14264037e', 'b-gone', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 1, 'before', 'groups', '0ec605c14264037e', 'everywhere', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 1, 'before', 'leaders', '0ec605c14264037e', 'at-each', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 1, 'before', 'fencing', '0ec605c14264037e', 'keeps', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 1, 'before', 'retry', '0ec605c14264037e', 'n-4', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 1, 'before', 'mistake', '0ec605c14264037e', 'one', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 1, 'lessons/mine', 'bet', 'eeb4e91db713a56d', 'none', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 1, 'lessons/mine', 'later', 'eeb4e91db713a56d', 'at-once', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 2, 'before', 'wait', '198153d738c84f6f', 'ms-20', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 2, 'before', 'stale', '198153d738c84f6f', 'new', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 2, 'before', 'behind', '198153d738c84f6f', 'c-few', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 2, 'before', 'loss', '198153d738c84f6f', 'n-9', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 2, 'before', 'election', '198153d738c84f6f', 'c-kept', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 2, 'before', 'groups', '198153d738c84f6f', 'with-a', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 2, 'before', 'leaders', '198153d738c84f6f', 'at-each', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 2, 'before', 'fencing', '198153d738c84f6f', 'refuses', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 2, 'before', 'retry', '198153d738c84f6f', 'n-0', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 2, 'before', 'mistake', '198153d738c84f6f', 'every', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 2, 'lessons/mine', 'bet', 'eeb4e91db713a56d', 'both', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 2, 'lessons/mine', 'later', 'eeb4e91db713a56d', 'after', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 1, 'after', 'wait', '198153d738c84f6f', 'ms-20', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 1, 'after', 'stale', '198153d738c84f6f', 'new', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 1, 'after', 'behind', '198153d738c84f6f', 'c-few', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 1, 'after', 'loss', '198153d738c84f6f', 'n-9', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 1, 'after', 'election', '198153d738c84f6f', 'c-kept', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 1, 'after', 'groups', '198153d738c84f6f', 'with-a', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 1, 'after', 'leaders', '198153d738c84f6f', 'at-each', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 1, 'after', 'fencing', '198153d738c84f6f', 'refuses', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 1, 'after', 'retry', '198153d738c84f6f', 'n-0', 1);
INSERT INTO public.student_answer VALUES ('7UGPV9', 1, 'after', 'mistake', '198153d738c84f6f', 'every', 1);
INSERT INTO public.student_answer VALUES ('T7BBHQ', 1, 'lessons/mine', 'bet', 'eeb4e91db713a56d', 'both', 1);
INSERT INTO public.student_answer VALUES ('T7BBHQ', 1, 'lessons/mine', 'later', 'eeb4e91db713a56d', 'after', 1);
INSERT INTO public.student_answer VALUES ('T7BBHQ', 1, 'practice/ok-wait-7-8', 'q7', 'b6663bdfd1cb574e', 'a', 1);


--
-- Data for Name: student_steps; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.student_steps VALUES ('7UGPV9', 1, 'lessons/mine', 'look bet recall keep', 1799577936.3060787);
INSERT INTO public.student_steps VALUES ('7UGPV9', 2, 'lessons/mine', 'look', 1799577936.4135194);
INSERT INTO public.student_steps VALUES ('7UGPV9', 1, 'lab/copy', 'passed', 1799577936.449264);
INSERT INTO public.student_steps VALUES ('T7BBHQ', 1, 'lab/copy', 'passed', 1799577936.6235082);
INSERT INTO public.student_steps VALUES ('T7BBHQ', 1, 'lessons/mine', 'bet', 1799577939.8216352);
INSERT INTO public.student_steps VALUES ('9KPR3H', 1, 'lab/copy', 'passed', 1799577939.9074163);
INSERT INTO public.student_steps VALUES ('WV3NKJ', 1, 'lab/copy', 'passed', 1799577940.0018642);
INSERT INTO public.student_steps VALUES ('WV3NKJ', 2, 'lab/wait', 'passed', 1799577940.035339);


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
-- Name: mirror mirror_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.mirror
    ADD CONSTRAINT mirror_pkey PRIMARY KEY (visitor);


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

CREATE INDEX hall_by_use ON public.hall USING btree (has_counts, used_at, code);


--
-- Name: hall_of_speaker; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX hall_of_speaker ON public.hall USING btree (speaker, source);


--
-- Name: mirror_by_use; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX mirror_by_use ON public.mirror USING btree (used_at, size);


--
-- Name: one_secret; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX one_secret ON public.secret USING btree (((value IS NULL)));


--
-- Name: room_by_use; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX room_by_use ON public.room USING btree (kept_bytes, seen_at);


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


