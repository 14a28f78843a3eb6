// Tests share links: their encoding, recovery from mangling in transit, limits, and replay.

#include "base/i18n.h"
#include "base/text.h"
#include "host/random.h"
#include "host/vocabulary.h"
#include "lab/journal/replay.h"
#include "lab/runner/runner.h"
#include "share/link_description.h"
#include "share/link_text.h"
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

    using Place = lab::journal::JournalPosition;

    // Parses the link in `text` and replays its run to the end, within `workBudget`.
    static Result<share::LinkReplayResult> openLink(const std::string& text, Duration workBudget = 10min)
    {
        return share::decodeLink(text).and_then([&](const share::ShareLink& link) {
            return runToCompletion(share::LinkPlayer(link, test::sampleLinkLabsDir(), workBudget));
        });
    }
    /// Returns the error from opening the link in `text`, or "it opens".
    static std::string openError(const std::string& text)
    {
        const auto replayed = openLink(text);
        return replayed ? "it opens" : replayed.error().toString();
    }
    // Returns a link to a lab with one Alertmanager and one receiver. `extraYaml` is appended to its lab.yaml.
    static share::ShareLink minimalLink(const std::string& extraYaml = {})
    {
        return share::makeClusterDraft("one",
            {{"lab.yaml",
                 "halab: 2\nid: one\ntitle: One\ntopology:\n  nodes:\n    hook: {kind: receiver}\n"
                 "    am: {kind: alertmanager, files: {/am.yml: am.yml}, args: {config.file: /am.yml}}\n" +
                     extraYaml},
                {"am.yml",
                    "route: {receiver: r, group_wait: 0s}\nreceivers: [{name: r, webhook_configs: [{url: "
                    "'http://hook:8080/'}]}]\n"}},
            1);
    }
    static lab::journal::JournalEntry configChangeEntry(Duration at, const std::string& text)
    {
        return {Place::endOf(at),
            lab::journal::CommandInput{
                {.fault = "config.set", .node = "am", .otherNode = {}, .file = "/am.yml", .text = text}}};
    }

private Q_SLOTS:
    void extractsLinkFromMangledText_data()
    {
        QTest::addColumn<QString>("text");
        const auto bare = QString::fromStdString(share::encodeLink(minimalLink()));
        const QString fullLink = "https://halab1-2-x.example/halab2/?language=de#" + bare;
        const auto wrapped = [&](int width, const char* separator) {
            QStringList lines;
            for (qsizetype at = 0; at < fullLink.size(); at += width)
                lines << fullLink.mid(at, width);
            return lines.join(separator);
        };
        const auto encoded = [](const QString& text) {
            return QString::fromLatin1(QUrl::toPercentEncoding(text, {}, "-"));
        };
        QTest::newRow("bare") << bare;
        QTest::newRow("whole") << fullLink;
        QTest::newRow("in a sentence") << QString("Look (" + fullLink + "). Thanks");
        QTest::newRow("bare in a sentence") << QString("run halab '" + bare + "', please");
        QTest::newRow("after its short form") << QString(bare.left(30) + "… <" + fullLink + ">");
        QTest::newRow("non-breaking hyphens") << QString(fullLink).replace("-", "\u2011");
        QTest::newRow("Markdown") << QString("[this](<" + fullLink + ">)");
        QTest::newRow("a quoted mail") << wrapped(50, "\r\n> > ");
        QTest::newRow("quoted-printable") << wrapped(7, "=\n");
        QTest::newRow("invisible breaks") << wrapped(20, "\u200B\u00AD");
        QTest::newRow("hyphens") << QString(fullLink).insert(200, "-\n");
        QTest::newRow("a browser's address bar") << wrapped(60, "%20%0A");
        QTest::newRow("a scanner") << QString("https://safe.example/?url=" + encoded(encoded(fullLink)) + "&data=05");
    }
    void extractsLinkFromMangledText()
    {
        QFETCH(const QString, text);
        QVERIFY(share::containsLink(text.toStdString()));
        QCOMPARE(share::extractFragment(text.toStdString()).value_or(""), share::encodeLink(minimalLink()));
    }

    void rejectsTextsThatAreNotLinks()
    {
        for (const char* text :
            {"", "halab", "silence-sync", "http://halab1-2-x.example:9093/#/alerts", "#halab", "#halab2go"})
            QVERIFY2(!share::containsLink(text) && openError(text).starts_with("This is not a link"), text);
    }

    void rejectsTruncatedOrCorruptedLink()
    {
        const auto fullLink = "#" + share::encodeLink(minimalLink());
        for (auto length = std::string("#halab1").size(); length < fullLink.size(); ++length)
            for (const auto& suffix : {std::string(), ". " + std::string(fullLink.size(), 'x')})
                QVERIFY2(!share::decodeLink(fullLink.substr(0, length) + suffix), std::to_string(length).c_str());
        for (const auto length : {std::size_t{7}, std::size_t{10}, fullLink.size() / 2, fullLink.size() - 1})
            QVERIFY(openError(fullLink.substr(0, length)).starts_with("The link is incomplete"));
        for (auto at = fullLink.rfind('-') + 1; at < fullLink.size(); ++at) {
            auto changed = fullLink;
            changed[at] = changed[at] == 'x' ? 'y' : 'x';
            const auto parsed = share::decodeLink(changed); // some gzip bits do not affect the content
            QVERIFY(parsed ? "#" + share::encodeLink(*parsed) == fullLink
                           : parsed.error().message.starts_with("The link is incomplete"));
        }
        for (const char* text : {"halab1-", "halab1-900-H4", "See halab1-4-abcd"})
            QVERIFY2(openError(text).starts_with("The link is incomplete"), text);
        QVERIFY(openError("halab1-" + std::string(share::linkFileLengthMax, 'A')).starts_with("This is too much"));
        QVERIFY(openError("#halab2-4-abcd").starts_with("This link was made by a later version"));
    }

    void randomLinksRoundTrip()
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
            auto link = minimalLink();
            link.kind = share::ShareLinkKind::Finding;
            link.files["conf/" + std::to_string(seed)] = text();
            link.traceDigest = random.below(std::numeric_limits<std::uint64_t>::max()) >> random.below(64);
            link.journal.seed = random.below(lab::seedMax);
            link.until = {.at = Duration(random.below(20'000'000'000'000)), .step = random.below(1ULL << 40U)};
            link.journal.entries.push_back({link.until, lab::journal::AnswerInput{text(), text()}});
            link.finding = {
                .headline = text(), .story = {{.at = 2s, .text = text(), .isViolation = true}}, .storyStart = 3s};
            const auto fragment = share::encodeLink(link);
            const auto parsed = share::decodeLink(fragment);
            QVERIFY2(parsed && parsed->files == link.files && parsed->traceDigest == link.traceDigest &&
                    parsed->until == link.until && toJson(parsed->journal) == toJson(link.journal) &&
                    share::describeLink(*parsed) == share::describeLink(link),
                std::to_string(seed).c_str());
            QVERIFY(std::ranges::all_of(fragment, [](char c) { return c == '-' || QChar(c).isLetterOrNumber(); }));
        }
    }

    void rejectsInvalidOrOversizedLink_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("error");
        const auto raw = [](const char* name, const std::string& text, const char* error) {
            QTest::newRow(name) << QByteArray::fromStdString(text) << error;
        };
        const auto row = [&](const char* name, const std::function<void(share::ShareLink&)>& change,
                             const char* error) {
            auto link = minimalLink();
            change(link);
            raw(name, share::encodeLink(link), error);
        };
        raw("long", "#halab1-99999999-H4sI", "more than 500000 characters");
        raw("a bomb", share::encodePayload(std::string(share::unpackedBytesMax + 1, ' ')), "more than 8 MiB");
        raw("no JSON", share::encodePayload("hello"), "cannot use the contents");
        raw("another kind", share::encodePayload("{\"kind\":\"x\"}\n" + toJson(minimalLink().journal)),
            "its first line");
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
            "before the start", [](auto& link) { link.journal.entries.push_back(configChangeEntry(-1s, "")); },
            "not in order");
        row(
            "after the end", [](auto& link) { link.journal.entries.push_back(configChangeEntry(1h, "")); },
            "not in order");
        row(
            "actions", [](auto& link) { link.journal.entries.resize(share::journalEntriesMax + 1); }, "50000 actions");
        raw("a timer of 1 ns",
            share::encodeLink(minimalLink("    b: {kind: alertmanager, files: {/am.yml: am.yml}, "
                                          "args: {config.file: /am.yml, cluster.gossip-interval: 1ns}}\n")),
            "never rest");
        auto many = minimalLink();
        for (std::size_t i = 0; i < share::filesMax; ++i) {
            many.files["f" + std::to_string(i)] = "";
            many.files["lab.yaml"] += "    n" + std::to_string(i) + ": {kind: receiver}\n";
        }
        raw("files", share::encodeLink(many), "more than 200 files");
        raw("nodes",
            share::encodeLink(minimalLink(many.files["lab.yaml"].substr(minimalLink().files["lab.yaml"].size()))),
            "60 nodes");
        for (const std::string source : {"/etc/passwd", "../../../../../../../../etc/passwd"})
            raw(("it reads " + source).c_str(),
                share::encodeLink(minimalLink("    b: {kind: alertmanager, files: {/x: " + source + "}}\n")),
                "cannot run");
    }
    void rejectsInvalidOrOversizedLink()
    {
        QFETCH(const QByteArray, text);
        QFETCH(const QString, error);
        const auto message = openError(text.toStdString());
        QVERIFY2(message.contains(error.toStdString()), message.c_str());
    }

    void replayStopsWhenBudgetIsExhausted()
    {
        auto link = minimalLink();
        link.until.at = share::labTimeMax;
        for (int i = 0; i < 50; ++i)
            link.files["lab.yaml"] += "    n" + std::to_string(i) + ": {kind: receiver}\n";
        const auto replayed = openLink(share::encodeLink(link), 0s);
        QVERIFY(!replayed && replayed.error().kind == ErrorKind::Limit);
    }

    void linkedNodesCannotReadLocalFiles()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath("url"));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("http://hook:8080/") > 0 && file.flush());
        auto link = minimalLink();
        replaceAll(link.files["am.yml"], "url: 'http://hook:8080/'", "url_file: " + file.fileName().toStdString());
        link.files["lab.yaml"] += "like: {alertmanager: '0.33'}\n";
        link.until = Place::endOf(1min);
        link.journal.entries.push_back(
            {Place::endOf(20s), lab::journal::FireAlertInput{{.nodes = {"am"}, .labels = {{"alertname", "A"}}}}});
        const auto replayed = openLink(share::encodeLink(link));
        QVERIFY2(replayed, openError(share::encodeLink(link)).c_str());
        std::string notified;
        const lab::SessionOptions options{
            .labFolder = share::writeLinkLab(replayed->lab, folder.path().toStdString()).value(),
            .listener = [&](const Event& event) {
                notified += event.kind == kind::notificationReceived ? event.node : "";
            }};
        QVERIFY(share::isFromLink(options) && !share::isFromLink({.labFolder = test::sampleLinkLabsDir() + "/ghost"}));
        QCOMPARE(replay(replayed->journal, replayed->position, options).value()->world().trace().digest(),
            replayed->traceDigest);
        QCOMPARE(notified, std::string("r")); // the mock for the missing file, and not "hook"
    }

    /// Opening a link to a point in a run must reproduce the run's event trace exactly, even in another language.
    void momentLinkReproducesTrace_data()
    {
        QTest::addColumn<QString>("lab");
        for (const char* name : {"silence-sync", "one-label-too-many", "four-mistakes"})
            QTest::newRow(name) << name;
    }
    void momentLinkReproducesTrace()
    {
        QFETCH(const QString, lab);
        const auto draft = test::solvedExerciseLinkDraft(lab.toStdString());
        const auto created = test::makeLinkOrAbort(draft);
        QVERIFY(created.link.files.empty() && created.removals.empty() && !created.divergesFromDraft &&
            created.fragment.size() < 600);
        QCOMPARE(created.link.traceDigest, draft.traceDigest);
        const auto restoreEnglish = qScopeGuard([] { I18n::setLanguage("en", nullptr); });
        I18n::setLanguage(
            "de", [](const char* text, const char*, int) { return "»" + std::string(text); }, ',');
        QCOMPARE(openLink(created.fragment).value().traceDigest, draft.traceDigest);
    }

    static void comparesOnlyDigestsOfKnownVersion()
    {
        share::ShareLink link{.kind = share::ShareLinkKind::Moment,
            .journal = {.lab = "ghost", .runtime = "simulated"},
            .traceDigest = 1};
        const auto describeReopened = [&] {
            return QString::fromStdString(
                share::judgeReplay(share::decodeLink(share::encodeLink(link)).value(), {}).message);
        };
        QVERIFY(describeReopened().startsWith("The run differs"));
        ++link.digestVersion;
        QVERIFY(describeReopened().contains("cannot be compared"));
    }

    void stepLinkOpensNamedStep()
    {
        auto link =
            test::makeLinkOrAbort(share::makeStepDraft(test::recordedCourseLab("silence-sync"), 7, "expire")).link;
        const auto stepOf = [](const share::LinkReplayResult& replayed) {
            const auto run =
                replay(replayed.journal, replayed.position, {.labFolder = test::sampleLinkLabsDir() + "/silence-sync"});
            return run.value()->runner().step()->id;
        };
        const auto replayed = openLink(share::encodeLink(link)).value();
        QCOMPARE(stepOf(replayed), "expire");
        QVERIFY(share::judgeReplay(link, replayed).message.starts_with("The run is the same"));
        ++link.traceDigest; // as after a change to the exercise
        QVERIFY(share::judgeReplay(link, replayed).isAsShared);
        link.stepId = "one-that-is-gone";
        const auto fallback = openLink(share::encodeLink(link)).value();
        QCOMPARE(stepOf(fallback), "create");
        const auto verdict = share::judgeReplay(link, fallback);
        QVERIFY(!verdict.isAsShared && verdict.message.starts_with("The exercise no longer has the step"));
    }

    void linkToCustomLabIncludesFiles()
    {
        auto lab = test::recordedCourseLab("silence-sync");
        replaceAll(lab.files["lab.yaml"], "title: One silence for all", "title: My silence for all");
        const auto created = test::makeLinkOrAbort(share::makeStepDraft(lab, 0, "look"));
        QCOMPARE(created.link.files.size(), lab.files.size());
        const auto replayed =
            runToCompletion(share::LinkPlayer(share::decodeLink(created.fragment).value(), {})).value();
        QVERIFY(replayed.lab.title.starts_with("My silence") && replayed.traceDigest == created.link.traceDigest);
    }

    void replaysActionsAfterLabChanged()
    {
        auto link = test::makeLinkOrAbort(test::solvedExerciseLinkDraft("silence-sync")).link;
        link.files = test::recordedCourseLab("silence-sync").files;
        replaceAll(link.files["lab.yaml"], "gossip-interval: 50ms", "gossip-interval: 40ms");
        const auto replayed = openLink(share::encodeLink(link)).value();
        QVERIFY(replayed.traceDigest != link.traceDigest && replayed.position.at == link.until.at);
        QVERIFY(std::ranges::equal(replayed.journal.entries, link.journal.entries, [](const auto& a, const auto& b) {
            return a.position.at == b.position.at && a.input.index() == b.input.index();
        }));
    }

    void redactsSecretsInFilesAndActions()
    {
        auto draft = minimalLink();
        auto& file = draft.files["am.yml"];
        replaceAll(file, "http://hook:8080/", "http://anna:hush@hook:8080/?token=hush");
        http::Request request;
        request.method = "POST";
        request.headers.add("X-Mine", "hush");
        request.body = R"({"comment":"password=hush"})";
        draft.journal.entries = {configChangeEntry(1s, "global: {smtp_auth_password: hush}\n" + file),
            {Place::endOf(1s), lab::journal::HttpRequestInput{"am", request, 1s}},
            {Place::endOf(1s), lab::journal::FireAlertInput{{.nodes = {"am"}, .labels = {{"api_token", "hush"}}}}},
            {Place::endOf(1s),
                lab::journal::CommandInput{{.fault = "args.set",
                    .node = "am",
                    .otherNode = {},
                    .flags = {{"web.external-url", {"http://a:hush@am"}}}}}},
            {Place::endOf(1s),
                lab::journal::CommandInput{{.fault = "config.set",
                    .node = "am",
                    .otherNode = {},
                    .file = "/am.yml",
                    .path = "global.smtp_auth_password",
                    .text = "hush"}}}};
        const auto created = test::makeLinkOrAbort(draft);
        const auto parsed = share::decodeLink(created.fragment).value();
        const auto allText = toJson(parsed.journal) + parsed.files.at("am.yml") + joined(created.removals);
        QVERIFY2(!allText.contains("hush"), allText.c_str());
        QCOMPARE(created.removals.size(), 8U);
        QVERIFY(share::describeLink(parsed).contains("smtp_auth_password: removed"));
        QCOMPARE(openLink(created.fragment).value().traceDigest, parsed.traceDigest);
    }

    void omitsReadRequestsWithoutEffect()
    {
        auto draft = minimalLink();
        http::Request request;
        request.method = "GET";
        request.path = "/api/v2/alerts";
        draft.journal.entries = {{Place::endOf(500ms), lab::journal::HttpRequestInput{"am", request, 1s}}};
        const auto created = test::makeLinkOrAbort(draft);
        QVERIFY(created.link.journal.entries.empty());
        QCOMPARE(created.link.traceDigest, openLink(share::encodeLink(draft)).value().traceDigest);
    }

    void findingLinkYieldsStoryAndRecording()
    {
        const auto created = test::makeLinkOrAbort(test::flawedPairFindingDraft());
        const auto link = share::decodeLink(created.fragment).value();
        QVERIFY2(link.finding.headline.starts_with("When alertmanager-1 is killed: "), link.finding.headline.c_str());
        QVERIFY(!link.finding.story.empty() && !created.removals.empty());
        QVERIFY(!joined(link.files, "", &share::LinkFiles::value_type::second).contains("s3cr3t"));
        const auto replayed = openLink(created.fragment).value();
        QCOMPARE(replayed.traceDigest, link.traceDigest);
        QCOMPARE(lab::readRecording(replayed.recording).value().length(), link.until.at);
    }

    /// Opens stored links in format version 1. Never regenerate these files, because users still have links in this
    /// format. The test does not compare traces: a replay may differ from the original run, and the program tells the
    /// user if it does.
    void opensVersion1Links_data()
    {
        QTest::addColumn<int>("kind");
        QTest::addColumn<QString>("expectedText");
        QTest::newRow("step") << int(share::ShareLinkKind::Step) << "up to the step expire";
        QTest::newRow("cluster") << int(share::ShareLinkKind::Cluster) << "with its files";
        QTest::newRow("moment") << int(share::ShareLinkKind::Moment) << "solve";
        QTest::newRow("finding") << int(share::ShareLinkKind::Finding) << "kill  by=lab  node=alertmanager-1";
    }
    void opensVersion1Links()
    {
        QFETCH(const int, kind);
        QFETCH(const QString, expectedText);
        QFile file(qEnvironmentVariable("HALAB_SOURCE_DIR") + "/tests/files/links/" + QTest::currentDataTag() +
            "-1.halablink");
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto text = file.readAll().toStdString();
        const auto replayed = openLink(text);
        QVERIFY2(replayed, replayed ? "" : replayed.error().message.c_str());
        const auto link = share::decodeLink(text).value();
        if (!link.files.empty()) // The other links name an exercise, which may change.
            QCOMPARE(replayed->traceDigest, link.traceDigest);
        QCOMPARE(int(link.kind), kind);
        QCOMPARE(replayed->journal.entries.size(), link.journal.entries.size());
        // Exercise 1 has changed since the links to its step and to its moment were made.
        QCOMPARE(share::judgeReplay(link, *replayed).isAsShared, link.kind != share::ShareLinkKind::Moment);
        if (link.kind == share::ShareLinkKind::Moment) {
            const auto run = replay(
                replayed->journal, replayed->position, {.labFolder = test::sampleLinkLabsDir() + "/silence-sync"});
            QCOMPARE(std::ranges::count(run.value()->runner().view().steps, true, &lab::StepView::solved), 4);
        }
        QVERIFY2(share::describeLink(link).contains(expectedText.toStdString()), share::describeLink(link).c_str());
    }
};

HALAB_TEST(LinksTest, "links")

#include "links_test.moc"
