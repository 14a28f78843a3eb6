// Tests share links: their encoding, recovery from mangling in transit, limits, and replay.

#include "base/text.h"
#include "base/words.h"
#include "host/random.h"
#include "lab/journal/repeat.h"
#include "lab/runner/runner.h"
#include "share/link_text.h"
#include "share/link_words.h"
#include "support/registry.h"
#include "support/sample_links.h"

#include <QFile>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QUrl>

using namespace halab;
using namespace std::chrono_literals;

class LinksTest : public QObject {
    Q_OBJECT

    using Place = lab::journal::Place;

    // Parses the link in `text` and replays its run to the end, within `workBudget`.
    static Result<links::Arrival> opened(const std::string& text, Duration work = 10min)
    {
        return links::readLink(text).and_then(
            [&](const links::Link& link) { return finished(links::LinkPlayer(link, test::labsOfLinks(), work)); });
    }
    /// Returns the error from opening the link in `text`, or "it opens".
    static std::string errorOf(const std::string& text)
    {
        const auto arrival = opened(text);
        return arrival ? "it opens" : arrival.error().toString();
    }
    // Returns a link to a lab with one Alertmanager and one receiver. `extraYaml` is appended to its lab.yaml.
    static links::Link oneNode(const std::string& more = {})
    {
        return links::clusterDraft("one",
            {{"lab.yaml",
                 "halab: 2\nid: one\ntitle: One\ntopology:\n  nodes:\n    hook: {kind: receiver}\n"
                 "    am: {kind: alertmanager, files: {/am.yml: am.yml}, args: {config.file: /am.yml}}\n" +
                     more},
                {"am.yml",
                    "route: {receiver: r, group_wait: 0s}\nreceivers: [{name: r, webhook_configs: [{url: "
                    "'http://hook:8080/'}]}]\n"}},
            1);
    }
    static lab::journal::Entry changeOfFile(Duration at, const std::string& text)
    {
        return {Place::endOf(at),
            lab::journal::Perform{{.fault = "config.set", .node = "am", .other = {}, .file = "/am.yml", .text = text}}};
    }

private Q_SLOTS:
    void aLinkSurvivesItsWay_data()
    {
        QTest::addColumn<QString>("text");
        const auto bare = QString::fromStdString(links::fragmentOf(oneNode()));
        const QString whole = "https://halab1-2-x.example/halab2/?language=de#" + bare;
        const auto broken = [&](int width, const char* between) {
            QStringList lines;
            for (qsizetype at = 0; at < whole.size(); at += width)
                lines << whole.mid(at, width);
            return lines.join(between);
        };
        const auto encoded = [](const QString& text) {
            return QString::fromLatin1(QUrl::toPercentEncoding(text, {}, "-"));
        };
        QTest::newRow("bare") << bare;
        QTest::newRow("whole") << whole;
        QTest::newRow("in a sentence") << QString("Look (" + whole + "). Thanks");
        QTest::newRow("bare in a sentence") << QString("run halab '" + bare + "', please");
        QTest::newRow("Markdown") << QString("[this](<" + whole + ">)");
        QTest::newRow("a quoted mail") << broken(50, "\r\n> > ");
        QTest::newRow("quoted-printable") << broken(7, "=\n");
        QTest::newRow("invisible breaks") << broken(20, "\u200B\u00AD");
        QTest::newRow("hyphens") << QString(whole).insert(200, "-\n");
        QTest::newRow("a browser's address bar") << broken(60, "%20%0A");
        QTest::newRow("a scanner") << QString("https://safe.example/?url=" + encoded(encoded(whole)) + "&data=05");
    }
    void aLinkSurvivesItsWay()
    {
        QFETCH(const QString, text);
        QVERIFY(links::isLink(text.toStdString()));
        QCOMPARE(links::fragmentIn(text.toStdString()).value_or(""), links::fragmentOf(oneNode()));
    }

    void otherTextsAreNoLinks()
    {
        for (const char* text :
            {"", "halab", "silence-sync", "http://halab1-2-x.example:9093/#/alerts", "#halab", "#halab2go"})
            QVERIFY2(!links::isLink(text) && errorOf(text).starts_with("This is not a link"), text);
    }

    void aCutOrChangedLinkIsIncomplete()
    {
        const auto whole = "#" + links::fragmentOf(oneNode());
        for (auto length = std::string("#halab1").size(); length < whole.size(); ++length)
            for (const auto& behind : {std::string(), ". " + std::string(whole.size(), 'x')})
                QVERIFY2(!links::readLink(whole.substr(0, length) + behind), std::to_string(length).c_str());
        for (const auto length : {std::size_t{7}, std::size_t{10}, whole.size() / 2, whole.size() - 1})
            QVERIFY(errorOf(whole.substr(0, length)).starts_with("The link is incomplete"));
        for (auto at = whole.rfind('-') + 1; at < whole.size(); ++at) {
            auto changed = whole;
            changed[at] = changed[at] == 'x' ? 'y' : 'x';
            const auto read = links::readLink(changed); // some gzip bits do not affect the content
            QVERIFY(read ? "#" + links::fragmentOf(*read) == whole
                         : read.error().message.starts_with("The link is incomplete"));
        }
        QVERIFY(errorOf("#halab2-4-abcd").starts_with("This link was made by a later version"));
    }

    void whatIsWrittenIsRead()
    {
        for (std::uint64_t seed = 1; seed <= 200; ++seed) {
            Random random(seed);
            const auto text = [&] {
                constexpr std::array pieces{"a", "Z", "\n", "\"", "\\", "ü", "✔", "<b>", "#", "%41", "\x01", " "};
                std::string out;
                for (auto left = random.below(40); left > 0; --left)
                    out += pieces.at(random.below(pieces.size()));
                return out;
            };
            auto link = oneNode();
            link.kind = links::Kind::Finding;
            link.files["conf/" + std::to_string(seed)] = text();
            link.digest = random.below(std::numeric_limits<std::uint64_t>::max()) >> random.below(64);
            link.journal.seed = random.below(lab::seedMax);
            link.until = {.at = Duration(random.below(20'000'000'000'000)), .step = random.below(1ULL << 40U)};
            link.journal.entries.push_back({link.until, lab::journal::Answer{text(), text()}});
            link.finding = {
                .headline = text(), .story = {{.at = 2s, .text = text(), .isHarm = true}}, .storyBegins = 3s};
            const auto fragment = links::fragmentOf(link);
            const auto read = links::readLink(fragment);
            QVERIFY2(read && read->files == link.files && read->digest == link.digest && read->until == link.until &&
                    toJson(read->journal) == toJson(link.journal) && links::actionsOf(*read) == links::actionsOf(link),
                std::to_string(seed).c_str());
            QVERIFY(std::ranges::all_of(fragment, [](char c) { return c == '-' || QChar(c).isLetterOrNumber(); }));
        }
    }

    void aLinkHasBounds_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("error");
        const auto raw = [](const char* name, const std::string& text, const char* error) {
            QTest::newRow(name) << QByteArray::fromStdString(text) << error;
        };
        const auto row = [&](const char* name, const std::function<void(links::Link&)>& change, const char* error) {
            auto link = oneNode();
            change(link);
            raw(name, links::fragmentOf(link), error);
        };
        raw("long", "#halab1-99999999-H4sI", "more than 500000 characters");
        raw("a bomb", links::packed(std::string(links::unpackedMax + 1, ' ')), "more than 8 MiB");
        raw("no JSON", links::packed("hello"), "cannot use the contents");
        raw("another kind", links::packed("{\"kind\":\"x\"}\n" + toJson(oneNode().journal)), "its first line");
        for (const char* path :
            {"/etc/passwd", "../other/lab.yaml", "../../../x", "../../conf/../.profile", "a\nb", ""})
            row((std::string("the path ") + path).c_str(), [&](auto& link) { link.files[path] = "x"; },
                "outside the lab");
        row(
            "the lab's name", [](auto& link) { link.journal.lab = "../conf"; }, "does not name a lab");
        row(
            "sockets", [](auto& link) { link.journal.runtime = "loopback"; }, "not simulated");
        row(
            "programs", [](auto& link) { link.journal.runtime = "binaries"; }, "not simulated");
        row(
            "another exercise", [](auto& link) { link.files.clear(); }, "does not have");
        row(
            "hours", [](auto& link) { link.until.at = 7h; }, "more than 6 hours");
        row(
            "before the start", [](auto& link) { link.journal.entries.push_back(changeOfFile(-1s, "")); },
            "not in order");
        row(
            "after the end", [](auto& link) { link.journal.entries.push_back(changeOfFile(1h, "")); }, "not in order");
        row(
            "actions", [](auto& link) { link.journal.entries.resize(links::entriesMax + 1); }, "50000 actions");
        raw("a timer of 1 ns",
            links::fragmentOf(oneNode("    b: {kind: alertmanager, files: {/am.yml: am.yml}, "
                                      "args: {config.file: /am.yml, cluster.gossip-interval: 1ns}}\n")),
            "never rest");
        auto many = oneNode();
        for (std::size_t i = 0; i < links::filesMax; ++i) {
            many.files["f" + std::to_string(i)] = "";
            many.files["lab.yaml"] += "    n" + std::to_string(i) + ": {kind: receiver}\n";
        }
        raw("files", links::fragmentOf(many), "more than 200 files");
        raw("nodes", links::fragmentOf(oneNode(many.files["lab.yaml"].substr(oneNode().files["lab.yaml"].size()))),
            "60 nodes");
        for (const std::string source : {"/etc/passwd", "../../../../../../../../etc/passwd"})
            raw(("it reads " + source).c_str(),
                links::fragmentOf(oneNode("    b: {kind: alertmanager, files: {/x: " + source + "}}\n")), "cannot run");
    }
    void aLinkHasBounds()
    {
        QFETCH(const QByteArray, text);
        QFETCH(const QString, error);
        const auto said = errorOf(text.toStdString());
        QVERIFY2(said.find(error.toStdString()) != std::string::npos, said.c_str());
    }

    void aRunEndsWhenItsWorkIsUsedUp()
    {
        auto link = oneNode();
        link.until.at = links::labTimeMax;
        for (int i = 0; i < 50; ++i)
            link.files["lab.yaml"] += "    n" + std::to_string(i) + ": {kind: receiver}\n";
        const auto arrival = opened(links::fragmentOf(link), 0s);
        QVERIFY(!arrival && arrival.error().kind == ErrorKind::Limit);
    }

    void itsNodesReadNoFileOfThisMachine()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath("url"));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("http://hook:8080/") > 0 && file.flush());
        auto link = oneNode();
        replaceAll(link.files["am.yml"], "url: 'http://hook:8080/'", "url_file: " + file.fileName().toStdString());
        link.files["lab.yaml"] += "like: {alertmanager: '0.33'}\n";
        link.until = Place::endOf(1min);
        link.journal.entries.push_back(
            {Place::endOf(20s), lab::journal::Fire{{.nodes = {"am"}, .labels = {{"alertname", "A"}}}}});
        const auto arrival = opened(links::fragmentOf(link));
        QVERIFY2(arrival, errorOf(links::fragmentOf(link)).c_str());
        std::string trace;
        const lab::SessionOptions options{.labFolder = links::layOut(arrival->lab, folder.path().toStdString()).value(),
            .listener = [&](const Event& event) { trace += event.fieldText("err") + event.fieldText("error"); }};
        QVERIFY(links::isFromLink(options) && !links::isFromLink({.labFolder = test::labsOfLinks() + "/ghost"}));
        QCOMPARE(repeat(arrival->journal, arrival->place, options).value()->world().trace().digest(), arrival->digest);
        QVERIFY2(trace.find("no such file or directory") != std::string::npos, trace.c_str());
    }

    /// The trace must also be identical if the link is opened in another language.
    void aMomentHasTheTraceOfItsRun_data()
    {
        QTest::addColumn<QString>("lab");
        for (const char* name : {"silence-sync", "one-label-too-many", "four-mistakes"})
            QTest::newRow(name) << name;
    }
    void aMomentHasTheTraceOfItsRun()
    {
        QFETCH(const QString, lab);
        const auto draft = test::solvedDraft(lab.toStdString());
        const auto made = test::madeLink(draft);
        QVERIFY(made.link.files.empty() && made.removed.empty() && !made.departs && made.fragment.size() < 600);
        QCOMPARE(made.link.digest, draft.digest);
        const auto back = qScopeGuard([] { Words::speak("en", nullptr); });
        Words::speak(
            "de", [](const char* text, const char*, int) { return "»" + std::string(text); }, ',');
        QCOMPARE(opened(made.fragment).value().digest, draft.digest);
    }

    void aStepIsReachedByItsName()
    {
        auto link = test::madeLink(links::stepDraft(test::courseLab("silence-sync"), 7, "expire")).link;
        const auto stepOf = [](const links::Arrival& arrival) {
            const auto run =
                repeat(arrival.journal, arrival.place, {.labFolder = test::labsOfLinks() + "/silence-sync"});
            return run.value()->runner().step()->id;
        };
        const auto arrival = opened(links::fragmentOf(link)).value();
        QCOMPARE(stepOf(arrival), "expire");
        QVERIFY(links::verdictOn(link, arrival.digest).starts_with("The run is the same"));
        link.step = "one-that-is-gone";
        const auto lost = opened(links::fragmentOf(link)).value();
        QCOMPARE(stepOf(lost), "create");
        QVERIFY(links::verdictOn(link, lost.digest).starts_with("The run differs"));
    }

    void aTeachersLabTravelsWithItsFiles()
    {
        auto lab = test::courseLab("silence-sync");
        replaceAll(lab.files["lab.yaml"], "title: One silence for all", "title: My silence for all");
        const auto made = test::madeLink(links::stepDraft(lab, 0, "look"));
        QCOMPARE(made.link.files.size(), lab.files.size());
        const auto arrival = finished(links::LinkPlayer(links::readLink(made.fragment).value(), {})).value();
        QVERIFY(arrival.lab.title.starts_with("My silence") && arrival.digest == made.link.digest);
    }

    void actionsAreDoneWhereTheLabHasChanged()
    {
        auto link = test::madeLink(test::solvedDraft("silence-sync")).link;
        link.files = test::courseLab("silence-sync").files;
        replaceAll(link.files["lab.yaml"], "gossip-interval: 50ms", "gossip-interval: 40ms");
        const auto arrival = opened(links::fragmentOf(link)).value();
        QVERIFY(arrival.digest != link.digest && arrival.place.at == link.until.at);
        QVERIFY(std::ranges::equal(arrival.journal.entries, link.journal.entries, [](const auto& a, const auto& b) {
            return a.place.at == b.place.at && a.input.index() == b.input.index();
        }));
    }

    void secretsLeaveFilesAndActions()
    {
        auto draft = oneNode();
        auto& file = draft.files["am.yml"];
        replaceAll(file, "http://hook:8080/", "http://anna:hush@hook:8080/?token=hush");
        http::Request request;
        request.method = "POST";
        request.headers.add("X-Mine", "hush");
        request.body = R"({"comment":"password=hush"})";
        draft.journal.entries = {changeOfFile(1s, "global: {smtp_auth_password: hush}\n" + file),
            {Place::endOf(1s), lab::journal::Ask{"am", request, 1s}},
            {Place::endOf(1s), lab::journal::Fire{{.nodes = {"am"}, .labels = {{"api_token", "hush"}}}}},
            {Place::endOf(1s),
                lab::journal::Perform{{.fault = "args.set",
                    .node = "am",
                    .other = {},
                    .flags = {{"web.external-url", {"http://a:hush@am"}}}}}},
            {Place::endOf(1s),
                lab::journal::Perform{{.fault = "config.set",
                    .node = "am",
                    .other = {},
                    .file = "/am.yml",
                    .path = "global.smtp_auth_password",
                    .text = "hush"}}}};
        const auto made = test::madeLink(draft);
        const auto read = links::readLink(made.fragment).value();
        const auto all = toJson(read.journal) + read.files.at("am.yml") + joined(made.removed);
        QVERIFY2(all.find("hush") == std::string::npos, all.c_str());
        QCOMPARE(made.removed.size(), 8U);
        QVERIFY(links::actionsOf(read).find("smtp_auth_password: removed") != std::string::npos);
        QCOMPARE(opened(made.fragment).value().digest, read.digest);
    }

    void looksGoWhereTheyChangeNothing()
    {
        auto draft = oneNode();
        http::Request look;
        look.method = "GET";
        look.path = "/api/v2/alerts";
        draft.journal.entries = {{Place::endOf(500ms), lab::journal::Ask{"am", look, 1s}}};
        const auto made = test::madeLink(draft);
        QVERIFY(made.link.journal.entries.empty());
        QCOMPARE(made.link.digest, opened(links::fragmentOf(draft)).value().digest);
    }

    void aFindingBringsItsStoryAndARecording()
    {
        const auto made = test::madeLink(test::pairFindingDraft());
        const auto link = links::readLink(made.fragment).value();
        QVERIFY2(link.finding.headline.starts_with("When alertmanager-1 is killed: "), link.finding.headline.c_str());
        QVERIFY(!link.finding.story.empty() && !made.removed.empty());
        QVERIFY(joined(link.files, "", &links::Files::value_type::second).find("s3cr3t") == std::string::npos);
        const auto arrival = opened(made.fragment).value();
        QCOMPARE(arrival.digest, link.digest);
        QCOMPARE(lab::readRecording(arrival.recording).value().length(), link.until.at);
    }

    /// Never regenerate these files: users have links in this format. Their traces may differ, which is reported on
    /// opening.
    void linksOfVersion1Open_data()
    {
        QTest::addColumn<int>("kind");
        QTest::addColumn<QString>("says");
        QTest::newRow("step") << int(links::Kind::Step) << "up to the step expire";
        QTest::newRow("cluster") << int(links::Kind::Cluster) << "with its files";
        QTest::newRow("moment") << int(links::Kind::Moment) << "solve";
        QTest::newRow("finding") << int(links::Kind::Finding) << "kill  by=lab  node=alertmanager-1";
    }
    void linksOfVersion1Open()
    {
        QFETCH(const int, kind);
        QFETCH(const QString, says);
        QFile file(qEnvironmentVariable("HALAB_SOURCE_DIR") + "/tests/files/links/" + QTest::currentDataTag() +
            "-1.halablink");
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto text = file.readAll().toStdString();
        QCOMPARE(errorOf(text), "it opens");
        const auto link = links::readLink(text).value();
        QCOMPARE(int(link.kind), kind);
        QVERIFY2(links::actionsOf(link).find(says.toStdString()) != std::string::npos, links::actionsOf(link).c_str());
    }
};

HALAB_TEST(LinksTest, "links")

#include "links_test.moc"
