// What an author may write into a lab.yaml, and what each mistake is answered with: file, line,
// column and a sentence.

#include "exercise/substitute.h"
#include "support/registry.h"
#include "support.h"

namespace lt = halab::test::lab;

class ExerciseFormatTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void acceptsACorrectFile()
    {
        const auto lab = lt::load(lt::smallLab());
        QVERIFY2(lab.has_value(), lab ? "" : lab.error().toString().c_str());
        QCOMPARE(lab->id, std::string("small"));
        QCOMPARE(lab->timing, std::string("slow"));
        QCOMPARE(lab->steps.size(), std::size_t(2));
        QCOMPARE(lab->nodes[0].webPort, std::uint16_t(8080));
        QCOMPARE(lab->steps[0].checks[0].temporal.to, halab::Duration(std::chrono::seconds{10}));
    }

    void aLabOrANodeSaysWhichReleaseItIsLike()
    {
        auto text = lt::with(lt::smallLab(), "halab: 1", "halab: 2");
        text.replace(text.find("topology:"), 9, "like: {alertmanager: \"0.33\", prometheus: \"3.5\"}\ntopology:");
        text.replace(text.find("    spare: {kind: receiver}"), 27,
            "    spare: {kind: receiver}\n    new: {kind: alertmanager}\n    old: {kind: alertmanager, like: \"0.28\"}\n"
            "    prometheus-1: {kind: prometheus}\n    prometheus-2: {kind: prometheus, like: \"2.42\"}");
        const auto lab = lt::load(text);
        QVERIFY2(lab.has_value(), lab ? "" : lab.error().toString().c_str());
        QCOMPARE(lab->node("new")->arguments, std::vector<std::string>{"--like=0.33"});
        QCOMPARE(lab->node("old")->arguments, std::vector<std::string>{"--like=0.28"});
        QCOMPARE(lab->node("prometheus-1")->arguments, std::vector<std::string>{"--like=3.5"});
        QCOMPARE(lab->node("prometheus-2")->arguments, std::vector<std::string>{"--like=2.42"});
    }

    void aStepOrTheLabSaysWhatThePictureShows()
    {
        using Parts = halab::lab::TopologyDisplayOptions;
        QVERIFY(lt::load(lt::smallLab())->picture == Parts{});
        const auto text = lt::with(lt::smallLab(), "seed: 7", "seed: 7\npicture: [log, silences]");
        const auto lab = lt::load(lt::with(text, "kind: quiz", "kind: quiz\n    picture: heartbeat"));
        QVERIFY2(lab.has_value(), lab ? "" : lab.error().toString().c_str());
        QVERIFY((lab->picture == Parts{.notificationLog = true, .silences = true}));
        QVERIFY(!lab->steps[0].picture);
        QVERIFY((lab->steps[1].picture == Parts{.phone = true, .heartbeat = true}));
    }

    void aTimingChoosesItsDurationsAndWords()
    {
        const auto lab = lt::load(lt::smallLab(), "fast");
        QVERIFY(lab.has_value());
        QCOMPARE(lab->steps[0].checks[0].temporal.to, halab::Duration(std::chrono::seconds{2}));
        QCOMPARE(lab->values.at("patience"), std::string("two seconds"));
        const auto wrong = lt::load(lt::smallLab(), "hasty");
        QVERIFY(!wrong.has_value());
        QCOMPARE(wrong.error().message, std::string("the lab has no timing “hasty”; its timings are: slow, fast"));
    }

    void mistakes_data()
    {
        QTest::addColumn<QString>("piece");
        QTest::addColumn<QString>("other");
        QTest::addColumn<QString>("where");
        QTest::addColumn<QString>("message");
        const auto row = [](const char* name, const char* piece, const char* other, const char* where, const char* message) {
            QTest::newRow(name) << QString::fromUtf8(piece) << QString::fromUtf8(other) << where << QString::fromUtf8(message);
        };
        row("unknown key at the top", "seed: 7", "sede: 7", "lab/lab.yaml:5:1", "unknown key “sede” in the exercise; known keys: ");
        row("unknown key in a check", "        points: 60", "        point: 60", "lab/lab.yaml:27:9", "unknown key “point” in a check");
        row("unknown key in a predicate", "{name: hook, state: stopped}", "{name: hook, stat: stopped}", "lab/lab.yaml:28:15", "unknown key “stat” in a “node” predicate");
        row("no such release", "topology:", "like: {alertmanager: \"0.29\"}\ntopology:", "", "“like” of an Alertmanager must be 0.25, 0.28, 0.33 or 0.34, not “0.29”");
        row("no such release of a Prometheus", "topology:", "like: {prometheus: \"2.40\"}\ntopology:", "", "“like” of a Prometheus must be 2.42, 2.53, 3.5 or 3.13, not “2.40”");
        row("a release of nothing", "    spare: {kind: receiver}", "    spare: {kind: receiver, like: \"0.33\"}", "", "only Prometheus and Alertmanager nodes can have “like”");
        row("missing key", "    title: Stop it\n", "", "lab/lab.yaml:19:5", "a step needs the key “title”");
        row("wrong type", "points: 60", "points: many", "lab/lab.yaml:27:17", "“points” of a check must be a number, not “many”");
        row("a number that is a text", "points: 60", "points: '60'", "lab/lab.yaml:27:17", "must be a number");
        row("twice", "kind: do\n", "kind: do\n    kind: quiz\n", "lab/lab.yaml:23:5", "the key “kind” of a step appears twice");
        row("not one of", "kind: quiz", "kind: riddle", "lab/lab.yaml:40:11", "“kind” of a step is “riddle”; it must be one of: do, goal, observe");
        row("nothing that the picture has", "seed: 7", "picture: [phone, logs]", "lab/lab.yaml:5:10", "“picture” cannot show “logs”; it can show: samples, log,");
        row("evidence without charts", "kind: do\n", "kind: do\n    evidence: charts\n", "lab/lab.yaml:23:15", "the step has no “charts”");
        row("the log of an unknown node", "kind: do\n", "kind: do\n    evidence: {log: x}\n", "lab/lab.yaml:23:15", "there is no node “x”");
        row("a chart without an expression", "kind: do\n", "kind: do\n    charts: [{title: A, at: hook}]\n", "lab/lab.yaml:23:14", "a chart needs the key “expr”");
        row("a chart of a receiver", "kind: do\n", "kind: do\n    charts: [{title: A, at: hook, expr: up}]\n", "lab/lab.yaml:23:14", "“hook” is neither");
        row("charts that are no list", "kind: do\n", "kind: do\n    charts: up\n", "lab/lab.yaml:23:13", "“charts” must be a list of at most 4");
        row("no duration", "within: 5s", "within: soon", "lab/lab.yaml:17:26", "“within” of “eventually” must be a duration such as 200ms, 15s");
        row("a timing forgotten", "{slow: 10s, fast: 2s}", "{slow: 10s}", "lab/lab.yaml:29:30", "has no value for the timing “fast”");
        row("a timing too many", "{slow: 10s, fast: 2s}", "{slow: 10s, fast: 2s, odd: 1s}", "", "names “odd”, which is not one of the timings");
        row("two predicates", "node: {name: hook, state: stopped}\n", "node: {name: hook, state: stopped}\n        ui: {opened: x}\n", "", "has two predicates");
        row("an address without a port", "node: {name: hook, state: stopped}", "config: {at: hook, flag: x, reaches: spare}", "", "“reaches” needs a node and a port");
        row("no predicate", "        node: {name: hook, state: stopped}\n", "", "lab/lab.yaml:26:9", "a check needs a predicate");
        row("two temporals", "        pass: Stopped", "        never: {until: 3s}\n        pass: Stopped", "lab/lab.yaml:26:9", "more than one of eventually, always, never and count");
        row("a count of a state", "eventually: {within: {slow: 10s, fast: 2s}}", "count: {window: [0s, 9s]}", "", "“count” counts events");
        row("a window backwards", "node: {name: hook, state: stopped}\n        eventually: {within: {slow: 10s, fast: 2s}}",
            "event: {kind: node.stopped}\n        count: {window: [9s, 1s]}", "", "the window ends before it begins");
        row("no such node", "{name: hook, state: running}", "{name: hok, state: running}", "lab/lab.yaml:14:5", "there is no node “hok”; the nodes are: hook, spare");
        row("a node with a role's name", "    spare: {kind: receiver}", "    sender: {kind: receiver}", "lab/lab.yaml:12:13", "“sender” is not a valid node name");
        row("a node that leaves its folder", "    spare: {kind: receiver}", "    ../spare: {kind: receiver}", "lab/lab.yaml:12:15", "is not a valid node name");
        row("a number that is none", "points: 60", "points: .nan", "", "must be a number, not “.nan”");
        row("a number without end", "points: 60", "points: inf", "", "must be a number, not “inf”");
        row("a number too large", "points: 60", "points: 1e999", "", "must be a number, not “1e999”");
        row("a number out of its range", "points: 60", "points: 1e300", "", "must be a whole number from");
        row("solve a node that is not there", "{stop: {node: hook}}", "{stop: {node: hak}}", "", "there is no node “hak”");
        row("an unknown action", "[{stop: {node: hook}}]", "[{halt: {node: hook}}]", "lab/lab.yaml:24:14", "unknown key “halt” in an action");
        row("answers without feedback", ", wrong: {it sang: No.}", "", "", "the wrong choice “it sang” has no feedback (key “wrong”)");
        row("a right answer that is no choice", "is: it stopped", "is: it slept", "", "the right answer “it slept” is not one of the choices");
        row("a truth from before", "wrong: {it sang: No.}}", "wrong: {it sang: No.}, truth: {choice: it sang, check: stopped}}", "lab/lab.yaml:45:129", "“truth” needs the check “stopped” in a later step");
        row("a truth about another question", "wrong: {it sang: No.}}", "wrong: {it sang: No.}, truth: {time: stopped}}", "lab/lab.yaml:45:129", "the “truth” about a choice must be “choice”");
        row("two truths", "wrong: {it sang: No.}}", "wrong: {it sang: No.}, truth: {time: stopped, count: stopped}}", "lab/lab.yaml:45:129", "“truth” must have one of these");
        row("a truth that is no choice", "wrong: {it sang: No.}}", "wrong: {it sang: No.}, truth: {choice: it slept, check: stopped}}", "lab/lab.yaml:45:129", "the true answer “it slept” is not one of the choices");
        row("an answer to nothing", "{id: what, value: it stopped}", "{id: who, value: it stopped}", "", "answers the question “who”, which does not exist");
        row("points", "points: 40", "points: 30", "", "the points of all checks add up to 90; they must add up to 100");
        row("same check twice", "id: answered", "id: stopped", "", "two checks are called “stopped”");
        row("a word for nothing", "{{patience}}", "{{patients}}", "lab/lab.yaml:21:11", "uses {{patients}}, which is not defined");
        row("two nodes on one port", "hook: {kind: receiver}\n    spare: {kind: receiver}",
            "hook: {kind: receiver, publish: {8080: 80}}\n    spare: {kind: receiver, publish: {8080: 80}}", "lab/lab.yaml:12:12", "both published on port 80");
        row("an unknown flag", "hook: {kind: receiver}", "hook: {kind: alertmanager, args: {cluster.pier: x}}", "lab/lab.yaml:11:11", "hook: unknown long flag '--cluster.pier'");
        row("a file that is not there", "hook: {kind: receiver}", "hook: {kind: receiver, files: {/x: gone.yml}}", "lab/lab.yaml:11:40", "the file “gone.yml” for hook cannot be read");
        row("unknown key of grading", "grading: {pass: 70}", "grading: {pass: 70, report: []}", "lab/lab.yaml:48:21", "unknown key “report” in “grading”");
        row("a setup that answers", "seed: 7", "setup: [{answer: {id: what, value: it stopped}}]", "lab/lab.yaml:5:8", "“setup” runs before the first step");
        row("a setup of nobody", "seed: 7", "setup: [{stop: hak}]", "lab/lab.yaml:5:8", "there is no node “hak”");
        row("when nothing", "seed: 7", "setup: [{when: {}, do: [{stop: hook}]}]", "lab/lab.yaml:5:16", "“when” must name variables and their values");
        row("when nobody", "seed: 7", "setup: [{when: {cause: x}, do: [{stop: hook}]}]", "lab/lab.yaml:5:8", "“when” names the variable “cause”, which does not exist");
        row("when never", "seed: 7", "variables: {cause: {pool: [a, b]}}\nsetup: [{when: {cause: x}, do: [{stop: hook}]}]", "lab/lab.yaml:6:8", "the variable “cause” is never “x”");
        row("picks like nobody", "seed: 7", "variables: {proof: {pool: [a, b], pick: cause}}", "lab/lab.yaml:5:41", "“pick” must be index, seed, or the name of a variable above, not “cause”");
        row("picks like a longer one", "seed: 7", "variables: {cause: {pool: [a]}, proof: {pool: [a, b], pick: cause}}", "lab/lab.yaml:5:61", "must have the same length");
        row("a variable for no node", "{stop: {node: hook}}", "{stop: {node: '{{who}}'}}", "", "there is no node “{{who}}”");
        row("half a link", "[{stop: {node: hook}}]", "[{partition: {a: hook}}]", "", "“partition” needs the key “b”");
        row("a link to nowhere", "[{stop: {node: hook}}]", "[{partition: {a: hook, b: moon}}]", "", "there is no node “moon”");
        row("a probability", "[{stop: {node: hook}}]", "[{link: {from: hook, to: spare, loss: 3}}]", "", "“loss” must be a probability from 0 to 1");
        row("a value without its place", "[{stop: {node: hook}}]", "[{config.set: {node: hook, file: /x, value: 3}}]", "", "“config.set” needs the key “path”");
        row("a file from nowhere", "[{stop: {node: hook}}]", "[{config.set: {node: hook, file: /x, source: gone.yml}}]", "", "the file “gone.yml” cannot be read");
        row("an environment that is none", "hook: {kind: receiver}", "hook: {kind: receiver, environment: [A=b]}", "", "“environment” of the node “hook” must be a map of names and texts");
        row("a variable with an odd name", "hook: {kind: receiver}", "hook: {kind: receiver, environment: {A=b: c}}", "", "“A=b” is not a valid name for a variable");
        row("flags that are none", "[{stop: {node: hook}}]", "[{args.set: {node: hook, args: 3}}]", "", "“args” must be a map of flags and values");
        row("a configuration without a question", "node: {name: hook, state: stopped}", "config: {at: hook}", "", "a “config” predicate needs either a “file” or a “flag”");
        row("one of several right ones", "is: it stopped", "is: it stopped, all_of: [it stopped, it sang]", "lab/lab.yaml:45:107", "“all_of” cannot be combined with “is”");
        row("a place for nothing", "is: it stopped", "is: it stopped, places: {it slept: {at: hook}}", "lab/lab.yaml:45:108", "“it slept” has a place, but is not one of the choices");
        row("a condition for nothing", "is: it stopped", "is: it stopped, instead: {it slept: {node: {name: hook, state: paused}}}", "", "“it slept” has a condition, but is not one of the choices");
        row("a usual answer without feedback", "is: it stopped", "is: it stopped, instead: {it sang: {node: {name: hook, state: paused}}}", "", "the choice “it stopped” can be wrong and needs feedback");
        row("a place of nobody", "is: it stopped", "is: it stopped, places: {it sang: {at: moon}}", "", "there is no node “moon”");
        row("a place that is not there", "is: it stopped", "is: it stopped, places: {it sang: {at: hook, file: /x, path: a.b}}", "", "“it sang” points to “a.b” in /x of hook, but nothing is there");
        row("a flaw that is none", "topology:", "expect: gossip-port-as-target\ntopology:", "", "“expect” names “gossip-port-as-target”, but the nodes do not have this problem");
        row("a flaw without a law", "topology:", "expect: [slow-pager]\ntopology:", "", "“expect” names “slow-pager”, which is not a rule of halab check");
        row("two in one folder", "    hook: {kind: receiver}\n", "    hook: {kind: receiver}\n    a: {kind: alertmanager, data: shared}\n    b: {kind: alertmanager, data: shared}\n", "", "a and b use the same data folder.");
        row("data of a kind", "hook: {kind: receiver}", "hook: {kind: receiver, data: mine}", "", "it must be one of: own, shared");
        row("no runtime", "[loopback, simulated]", "[docker]", "", "unknown runtime “docker”; it must be loopback, simulated or binaries");
        row("another version", "halab: 1", "halab: 6", "", "format version 6 is not supported; this HA Lab reads versions 1 to 5");
    }

    void mistakes()
    {
        QFETCH(QString, piece);
        QFETCH(QString, other);
        QFETCH(QString, where);
        QFETCH(QString, message);
        const auto lab = lt::load(lt::with(lt::smallLab(), piece.toStdString(), other.toStdString()));
        QVERIFY(!lab.has_value());
        const auto error = QString::fromStdString(lab.error().toString());
        QVERIFY2(error.startsWith(where.isEmpty() ? QStringLiteral("lab/lab.yaml:") : where + ":"), qPrintable(error));
        QVERIFY2(error.contains(message), qPrintable(error));
    }

    void twoMayShareADiskButNoFolder()
    {
        const auto pair = [](const char* folder) {
            return lt::load(lt::with(lt::smallLab(), "    hook: {kind: receiver}\n",
                std::string("    hook: {kind: receiver}\n    a: {kind: alertmanager, data: shared}\n"
                            "    b: {kind: alertmanager, data: shared, args: {storage.path: ") +
                    folder + "}}\n"));
        };
        QVERIFY(pair("other/").has_value());
        QVERIFY(!pair("./data").has_value());
    }

    void allMistakesAreToldAtOnce()
    {
        const auto text = lt::with(lt::with(lt::smallLab(), "points: 60", "points: x"), "kind: quiz", "kind: riddle");
        const auto lab = lt::load(text);
        QVERIFY(!lab.has_value());
        QCOMPARE(lab.error().line, 27);
        QVERIFY(lab.error().message.find("\nlab/lab.yaml:40:11: ") != std::string::npos);
    }

    void aTextHasAtMostNinetyWords()
    {
        std::string words;
        for (int i = 0; i < 91; ++i)
            words += "word ";
        const auto lab = lt::load(lt::with(lt::smallLab(), "What did it do?", words));
        QVERIFY(!lab.has_value());
        QVERIFY(lab.error().message.find("has 91 words; the limit is 90") != std::string::npos);
    }

    void aBlockOfCodeHasNoWords()
    {
        std::string text = "\"";
        for (int i = 0; i < 90; ++i)
            text += "word ";
        QVERIFY(lt::load(lt::with(lt::smallLab(), "What did it do?", text + "\\n```yaml\\na: b\\n```\"")).has_value());
    }

    void aTimingReplacesValuesAndNothingElse()
    {
        const std::string text = "global:\n  scrape_interval: 30s # often\n  scrape_timeout: '10s'\nlist:\n- a: {b: 1, c: 2}\n";
        const auto change = [&](const char* path) { return halab::lab::substituteScalar(text, path, "9s"); };
        QCOMPARE(*change("global.scrape_interval"), lt::with(text, "30s", "9s"));
        QCOMPARE(*change("global.scrape_timeout"), lt::with(text, "'10s'", "9s"));
        QCOMPARE(*change("list.0.a.b"), lt::with(text, "b: 1", "b: 9s"));
        QCOMPARE(*change("global.evaluation_interval"),
            lt::with(text, "  scrape_interval", "  evaluation_interval: 9s\n  scrape_interval"));
        QCOMPARE(*change("list.0.a.d"), lt::with(text, "{b: 1", "{d: 9s, b: 1"));
        QCOMPARE(*halab::lab::substituteScalar("a: >\n  x\n  y\nb: 1  ", "a", "z"), std::string("a: z\nb: 1  "));
        QCOMPARE(*halab::lab::substituteScalar("a: 'it''s'\r\nb: 1\r\n", "a", "z"), std::string("a: z\r\nb: 1\r\n"));
        QCOMPARE(change("list.1.a").error().message, std::string("the file has no “list.1.a”"));
        QCOMPARE(change("global").error().message, std::string("“global” is not a single value"));
    }
};

HALAB_TEST(ExerciseFormatTest, "exercise_format")

#include "exercise_format_test.moc"
