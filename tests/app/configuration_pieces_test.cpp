// Tests the logic behind the configuration page, without a window: diffs, validation, completion and drafts.

#include "gui/inspector/configuration/draft.h"
#include "gui/inspector/configuration/file_completions.h"
#include "gui/inspector/configuration/findings.h"
#include "gui/inspector/configuration/likely_word.h"
#include "gui/inspector/configuration/line_difference.h"
#include "gui/inspector/configuration/typed_flag.h"
#include "support/registry.h"

#include <QTest>

using namespace halab;
using namespace halab::app;

namespace {

const QString prometheusFile = QStringLiteral("global:\n  scrape_interval: 1s\nscrape_configs:\n- job_name: a\n");

lab::NodeSettings someSettings(const std::string& text, std::vector<std::string> flags)
{
    return {.files = {{.path = "/c.yml", .text = text, .given = "a: 1\n"}},
        .flags = std::move(flags),
        .givenFlags = {"--cluster.peer=a:9094", "--cluster.peer=b:9094"}};
}

} // namespace

class ConfigurationPiecesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void differences_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("other");
        QTest::addColumn<QList<int>>("changed");
        QTest::addColumn<int>("after");
        QTest::addColumn<QStringList>("gone");
        const auto row = [](const char* name, const char* text, const char* other, const QList<int>& changed, int after,
                             const QStringList& gone) {
            QTest::newRow(name) << QString::fromLatin1(text) << QString::fromLatin1(other) << changed << after << gone;
        };
        row("the same", "a\nb", "a\nb", {}, -2, {});
        row("a line changed", "a\nX\nc", "a\nb\nc", {1}, 0, {"b"});
        row("a line more", "a\nb\nc", "a\nc", {1}, -2, {});
        row("a line less", "a\nc", "a\nb\nc", {}, 0, {"b"});
        row("the first line gone", "b", "a\nb", {}, -1, {"a"});
        row("one for two", "t:\n- x\n- y\nend", "t:\n- b\nend", {1, 2}, 0, {"- b"});
    }

    void differences()
    {
        QFETCH(QString, text);
        QFETCH(QString, other);
        QFETCH(int, after);
        const auto difference = differenceOf(text, other);
        QTEST(difference.changed, "changed");
        QCOMPARE(difference.removed.isEmpty(), after == -2);
        if (after == -2)
            return;
        QCOMPARE(difference.removed.front().after, after);
        QTEST(difference.removed.front().lines, "gone");
        const int line = difference.changed.isEmpty() ? std::max(0, after) : difference.changed.front();
        QCOMPARE(putBack(text, other, line), other);
    }

    void findings_data()
    {
        QTest::addColumn<lab::NodeKind>("kind");
        QTest::addColumn<bool>("isMain");
        QTest::addColumn<QString>("text");
        QTest::addColumn<int>("line");
        QTest::addColumn<QString>("word");
        QTest::addColumn<QString>("said");
        using enum lab::NodeKind;
        const auto row = [](const char* name, lab::NodeKind kind, bool isMain, const QString& text, int line,
                             const char* word, const char* said) {
            QTest::newRow(name) << kind << isMain << text << line << QString::fromLatin1(word)
                                << QString::fromLatin1(said);
        };
        row("right", Prometheus, true, prometheusFile, -1, "", "");
        row("a key misspelt", Prometheus, true, QString(prometheusFile).replace("scrape_interval", "scrape_intervall"),
            1, "scrape_intervall", "field scrape_intervall not found in type config.plain");
        row("no duration", Prometheus, true, QString(prometheusFile).replace("1s", "often"), 1, "often",
            "not a valid duration string");
        row("a rule's expression", Prometheus, false,
            QStringLiteral("groups:\n- name: g\n  rules:\n  - alert: A\n    expr: up ==\n"), 4, "",
            "could not parse expression");
        row("an unknown receiver", Alertmanager, true, QStringLiteral("route: {receiver: a}\nreceivers: [{name: b}]\n"),
            0, "", "undefined receiver");
        row("a template", Alertmanager, false, QStringLiteral("{{ define"), -1, "", "");
    }

    void findings()
    {
        QFETCH(lab::NodeKind, kind);
        QFETCH(bool, isMain);
        QFETCH(QString, text);
        QFETCH(int, line);
        QFETCH(QString, word);
        QFETCH(QString, said);
        const auto found = findingsOf({.kind = kind,
            .path = isMain || kind == lab::NodeKind::Prometheus ? "/c.yml" : "/c.tmpl",
            .isMain = isMain,
            .text = text});
        QCOMPARE(found.size(), line < 0 ? 0 : 1);
        if (line < 0)
            return;
        QVERIFY2(found.front().text.contains(said), qPrintable(found.front().text));
        QCOMPARE(found.front().line, line);
        if (!word.isEmpty())
            QCOMPARE(text.split(u'\n')[line].mid(found.front().column, found.front().length), word);
    }

    void aManifestIsJudgedByTheModel()
    {
        const QString text = "apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: b}\nspec:\n  %1\n";
        const auto judged = [&](const char* line) {
            return findingsOf({.kind = lab::NodeKind::Kubernetes, .path = "/b.yaml", .text = text.arg(line)});
        };
        QVERIFY(judged("minAvailable: 1").isEmpty());
        const auto found = judged("minAvailible: 1");
        QCOMPARE(found.size(), 1);
        QCOMPARE(std::tuple(found[0].line, found[0].column, found[0].length), std::tuple(4, 2, 12));
        QCOMPARE(found[0].fix, QStringLiteral("minAvailable"));
        QCOMPARE(found[0].text, QStringLiteral("unknown field \"minAvailible\""));
        QVERIFY2(found[0].help.contains("selector, minAvailable, maxUnavailable"), qPrintable(found[0].help));
    }

    void plainSentences_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("message");
        QTest::addColumn<QString>("sentence");
        const auto row = [](const char* name, const char* text, const char* message, const char* sentence) {
            QTest::newRow(name) << QString::fromUtf8(text) << QString::fromUtf8(message) << QString::fromUtf8(sentence);
        };
        row("a missing dash", "alerting:\n  alert_relabel_configs:\n    action: labeldrop\n",
            "line 3: cannot unmarshal !!map into []*relabel.Config", "Start each item with a dash");
        row("a list with a name", "alerting:\n  alertmanagers:\n    scheme: http\n", "!!map into",
            "A list is expected");
        row("a value for a list", "rule_files: rules.yml\n", "!!str `rules.yml` into []string", "not one value");
        row("a list for keys", "global:\n- scrape_interval: 1s\n", "!!seq into", "Remove the dash");
        row("a list for labels", "global:\n  external_labels: [a]\n", "!!seq into", "Remove the dash");
        row("no space after the colon", "global:\n  scrape_interval:1s\n", "!!str", "a space after the colon");
        row("a list for a value", "scrape_configs:\n- job_name: [a]\n", "!!seq into string", "not a list");
        row("keys for a value", "scrape_configs:\n- job_name: {a: b}\n", "!!map into string", "put it in quotes");
        row("text for a number", "scrape_configs:\n- {job_name: a, sample_limit: many}\n", "`many`", "A whole number");
        row("text for a switch", "scrape_configs:\n- {job_name: a, honor_labels: maybe}\n", "bool", "true or false");
        row("no unit", "global:\n  scrape_interval: 15\n", "duration", "a whole number and a unit");
        row("another unit", "global:\n  scrape_interval: 15sec\n", "duration", "a whole number and a unit");
        row("a tab", "global:\n\tscrape_interval: 1s\n", "cannot start any token", "not with tabs");
        row("a tab after a value", "global:\n  scrape_interval: 1s\n\ta: b\n", "a tab character", "not with tabs");
        row("an open bracket", "rule_files: [a\nglobal: {}\n", "',' or ']'", "A closing ] or a comma");
        row("an open brace", "global: {scrape_interval: 1s\n", "',' or '}'", "A closing } or a comma");
        row("an open quote", "rule_files: [\"a]\n", "end of stream", "never closed");
        row("no colon", "global:\n  scrape_interval: 1s\n  scrape_timeout 1s\nrule_files: []\n", "':'", "no colon");
        row("too far left", "global:\n  scrape_interval: 1s\n scrape_timeout: 1s\n", "expected key", "indentation");
        row("too far right", "global:\n  scrape_interval: 1s\n   scrape_timeout: 1s\n", "mapping values",
            "indentation");
        row("a dash after a key", "rule_files: - a\n", "block sequence", "on a new line");
        row("a key twice", "global: {}\nglobal: {}\n", "already set", "The key global is written twice");
        row("a label twice", "global:\n  external_labels: {a: b, a: c}\n", "already set", "The key a is written twice");
        row("a key at the wrong level", "scrape_interval: 1s\n", "not found", "There is no key scrape_interval here");
        row("plain already", "global: {scrape_interval: 1s, scrape_timeout: 2s}\n", "greater than", "");
    }

    /// The original error message is preserved next to the explanation.
    void plainSentences()
    {
        QFETCH(QString, text);
        QFETCH(QString, message);
        QFETCH(QString, sentence);
        const auto found = findingsOf({.path = "/c.yml", .text = text});
        QVERIFY(!found.isEmpty());
        const auto said = found.front().text + u'\n' + found.front().help;
        QVERIFY2(found.front().text.contains(message) && found.front().help.contains(sentence), qPrintable(said));
        QCOMPARE(found.front().help.isEmpty(), sentence.isEmpty());
    }

    void typedFlags_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("value");
        QTest::addColumn<QString>("meant"); // the resulting argument, or a substring of the error
        const auto row = [](const char* name, const char* value, const char* meant) {
            QTest::addRow("%s|%s", name, value)
                << QString::fromUtf8(name) << QString::fromUtf8(value) << QString::fromUtf8(meant);
        };
        for (const char* typed : {"--cluster.label=a", "-cluster.label=a", "--cluster.label a", "--cluster.label = a",
                 "--cluster.label=\"a\"", "--cluster.label 'a'", "  --cluster.label=a \\", "- '--cluster.label=a'",
                 "`--cluster.label=a`", "--\ufeffcluster.label=\u200ba\u00a0"}) {
            row(typed, "", "--cluster.label=a");
            row("cluster.label", typed, "--cluster.label=a");
            row("", typed, "--cluster.label=a");
        }
        row("cluster.label=a", "", "--cluster.label=a");
        row("–cluster.label=a", "", "--cluster.label=a");
        row("--cluster.label", " \"a\" \\", "--cluster.label=a");
        row("--cluster.label=", "a", "--cluster.label=a");
        row("--cluster.label=a", "a", "--cluster.label=a");
        row("--cluster.label", "x=y", "--cluster.label=x=y");
        row("--cluster.label", "-1", "--cluster.label=-1");
        row("--cluster.label='a --b'", "", "--cluster.label=a --b");
        row("--cluster.listen-address=", "", "--cluster.listen-address=");
        row("--data.snapshots-only", "", "--data.snapshots-only");
        row("--no-data.snapshots-only", "", "--no-data.snapshots-only");
        row(" ", "", "");
        row("", "12s", "no name");
        row("--cluster.label", "", "--cluster.label needs a value");
        row("--cluster.lable=a", "", "unknown long flag");
        row("--cluster.label=a", "b", "a value in both fields");
        row("--cluster.label=a --log.level=info", "", "two flags");
        row("cluster.label", "--log.level=info", "two flags");
        row("--cluster.peer-timeout=4", "", "a whole number and a unit");
        for (const char* page :
            {"--help", "-h", "--help-long", "--help-man", "--version", "--no-version", "--complete"})
            row(page, "", "only prints a text");
        row("--version", "true", "only prints a text");
        row("", "--help", "only prints a text");
        row("--cluster.label", "help", "--cluster.label=help");
        row("--storage.path=/b", "", "--storage.path is in the list twice");
    }

    /// Every non-empty row either becomes an argument or is rejected. None is silently dropped.
    void typedFlags()
    {
        QFETCH(QString, name);
        QFETCH(QString, value);
        QFETCH(QString, meant);
        const auto flag = typedFlag(name, value);
        QCOMPARE(flag.has_value(), !meant.isEmpty());
        if (!flag)
            return;
        Draft draft;
        draft.writeFlags({{.name = "storage.path", .value = "/a"}, *flag});
        if (const auto refusal = draft.flagsRefusal(lab::NodeKind::Alertmanager); !refusal.isEmpty())
            QVERIFY2(refusal.contains(meant), qPrintable(refusal));
        else
            QCOMPARE(QString::fromStdString(argumentsOf({*flag}).front()), meant);
    }

    /// An address at which no Alertmanager accepts alerts is valid configuration, but still gets a warning.
    void addresses()
    {
        using enum lab::NodeKind;
        const auto text = QStringLiteral("alerting:\n  alertmanagers:\n  - static_configs:\n    - targets:\n      - "
                                         "am-1:9094\n      - am-3:9093\n      - am-2:9093\n");
        const auto found =
            findingsOf({.path = "/c.yml", .text = text, .nodes = {{"am-1", Alertmanager}, {"am-2", Alertmanager}}});
        QCOMPARE(found.size(), 2);
        QVERIFY(!found[0].isError && found[0].text.startsWith("9094 is the gossip port"));
        QCOMPARE(found[0].fix, QStringLiteral("am-1:9093"));
        QCOMPARE(found[1].text, QStringLiteral("This lab has no node called am-3."));
        // No fix is offered if it would duplicate an existing target.
        const auto twice = findingsOf({.path = "/c.yml",
            .text = QString(text).replace(QStringLiteral("am-3"), QStringLiteral("am-1")),
            .nodes = {{"am-1", Alertmanager}, {"am-2", Alertmanager}}});
        QCOMPARE(twice.size(), 1);
        QVERIFY2(twice[0].fix.isEmpty(), qPrintable(twice[0].fix));
    }

    /// `|` is the cursor.
    void completions_data()
    {
        QTest::addColumn<lab::NodeKind>("kind");
        QTest::addColumn<bool>("isMain");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("first");
        using enum lab::NodeKind;
        const auto row = [](const char* text, lab::NodeKind kind, bool isMain, const char* first) {
            QTest::newRow(text) << kind << isMain << QString::fromLatin1(text) << QString::fromLatin1(first);
        };
        row("glo|", Prometheus, true, "global: ");
        row("global:\n  eval|", Prometheus, true, "evaluation_interval: ");
        row("scrape_configs:\n- job_name: a\n  static_configs:\n  - targets:\n    - am|", Prometheus, true,
            "am-1:9093");
        row("scrape_configs:\n- job_name: a\n  metr|", Prometheus, true, "metrics_path: ");
        row("scrape_configs:\n- static_configs: []\n  scrape_interval: 1|", Prometheus, true, "1s");
        row("groups:\n- name: a\n  rules:\n  - alert: A\n    keep|", Prometheus, false, "keep_firing_for: ");
        row("route:\n  routes:\n  - group_w|", Alertmanager, true, "group_wait: ");
        row("route:\n  receiver: n|\nreceivers:\n- name: night", Alertmanager, true, "night");
        row("receivers:\n- name: a\n  webhook_configs:\n  - ur|", Alertmanager, true, "url: ");
        row("receivers:\n- name: a\n  webhook_configs:\n  - url: http://am|", Alertmanager, true, "http://am-1:9093/");
        row("other:\n  a|", Alertmanager, true, "");
    }

    void completions()
    {
        QFETCH(lab::NodeKind, kind);
        QFETCH(bool, isMain);
        QFETCH(QString, text);
        const auto at = text.indexOf(u'|');
        const auto before = text.left(at);
        const auto found = fileCompletions({.kind = kind,
                                               .path = "/c.yml",
                                               .isMain = isMain,
                                               .text = text.remove(at, 1),
                                               .nodes = {{"am-1", lab::NodeKind::Alertmanager}}},
            int(before.count(u'\n')), int(at - before.lastIndexOf(u'\n') - 1));
        QTEST(found.offers.isEmpty() ? QString() : found.offers.front().text, "first");
    }

    /// `|` is the cursor, which may be in the key or in its value.
    void whatAKeyMeans_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("key");
        QTest::newRow("in a key") << "global:\n  scrape_in|terval: 15s"
                                  << "scrape_interval (duration)";
        QTest::newRow("in its value") << "global:\n  scrape_interval: 1|5s"
                                      << "scrape_interval (duration)";
        QTest::newRow("an item of a list") << "rule_files:\n- ru|les.yml"
                                           << "rule_files (file)";
        QTest::newRow("the first key of an item") << "scrape_configs:\n- job|_name: a"
                                                  << "job_name (text)";
        QTest::newRow("unknown") << "global:\n  scrape_in|tervall: 15s"
                                 << "";
        QTest::newRow("nothing") << "global:\n|"
                                 << "";
    }
    void whatAKeyMeans()
    {
        QFETCH(QString, text);
        const auto at = text.indexOf(u'|');
        const auto before = text.left(at);
        const auto told = meaningOfKey({.kind = lab::NodeKind::Prometheus,
                                           .path = "/c.yml",
                                           .isMain = true,
                                           .text = text.remove(at, 1),
                                           .nodes = {}},
            int(before.count(u'\n')), int(at - before.lastIndexOf(u'\n') - 1));
        QTEST(told.section(u'\n', 0, 0), "key");
    }

    void whatWasMeant()
    {
        const QStringList words{"scrape_interval", "evaluation_interval", "scrape_timeout"};
        QCOMPARE(likelyWord("evaluation_intervall", words), QStringLiteral("evaluation_interval"));
        QCOMPARE(likelyWord("scrape_timeout", words), QString());
        QCOMPARE(likelyWord("zebra", words), QString());
    }

    void twoMistakesAreTwoMessages()
    {
        const auto found = findingsOf({.path = "/c.yml", .text = QStringLiteral("global:\n  a: 1\n  b: 2\n")});
        QCOMPARE(found.size(), 2);
        QCOMPARE(found[0].line, 1);
        QCOMPARE(found[1].line, 2);
    }

    /// Edited text is preserved when the node's file changes. Unedited text follows the node.
    void aDraft()
    {
        const std::vector<std::string> flags{"--cluster.peer=a:9094", "--cluster.peer=b:9094"};
        Draft draft;
        draft.take(someSettings("a: 1\n", flags));
        QVERIFY(draft.isAsGiven());
        draft.take(someSettings("a: 2\n", flags));
        QCOMPARE(draft.files().front().written, QStringLiteral("a: 2\n"));
        draft.write("/c.yml", "a: 3\n");
        draft.take(someSettings("a: 4\n", flags));
        QCOMPARE(draft.files().front().written, QStringLiteral("a: 3\n"));

        draft.writeFlags({{"cluster.peer", "a:9094"}, {"cluster.peer", "c:9094"}, {"log.level", "debug"}});
        QVERIFY(draft.hasUnsentFlags());
        const auto commands = draft.send("am", true);
        QCOMPARE(commands.size(), std::size_t{2});
        QCOMPARE(commands[0].fault, std::string("config.set"));
        QCOMPARE(commands[0].text, std::string("a: 3\n"));
        QCOMPARE(commands[1].flags.at("cluster.peer"), (std::vector<std::string>{"a:9094", "c:9094"}));
        QVERIFY(!draft.hasUnsentFiles() && !draft.hasUnsentFlags() && draft.canUndo());

        draft.undo();
        const auto back = draft.send("am", true);
        QCOMPARE(back[0].text, std::string("a: 4\n"));
        QVERIFY(back[1].flags.at("log.level").empty()); // the flag is removed
        QVERIFY(!draft.canUndo());
        draft.restore();
        QCOMPARE(draft.files().front().written, QStringLiteral("a: 1\n"));
    }

    /// A draft is discarded after the lab has applied its own solution.
    void aDraftIsDropped()
    {
        Draft draft;
        draft.take(someSettings("a: 1\n", {"--cluster.peer=a:9094"}));
        draft.write("/c.yml", "a: 2\n");
        draft.send("am", true);
        draft.write("/c.yml", "a: 3\n");
        draft.writeFlags({{"cluster.peer", "a:9093"}});
        draft.take(someSettings("a: 4\n", {"--cluster.peer=b:9094"}));
        QVERIFY(draft.hasUnsentFiles() && draft.hasUnsentFlags());
        draft.drop();
        QVERIFY(!draft.hasUnsentFiles() && !draft.hasUnsentFlags() && !draft.canUndo());
        QCOMPARE(draft.files().front().written, QStringLiteral("a: 4\n"));
        QCOMPARE(draft.flags(), (QList<FlagText>{{"cluster.peer", "b:9094"}}));
    }

    /// Invisible characters are shown escaped, and the escaped text must not be written back by accident.
    void aFileWithHiddenCharacters()
    {
        Draft draft;
        draft.take(someSettings("a: \u202e1\r\n", {}));
        QVERIFY(!draft.files().front().isWhole);
        QCOMPARE(draft.files().front().written, QStringLiteral("a: \\u202e1\n"));
        draft.write("/c.yml", "b\n");
        QVERIFY(!draft.hasUnsentFiles());
        draft.take(someSettings("a: 1\r\n", {}));
        QVERIFY(draft.files().front().isWhole);
    }
};

HALAB_TEST(ConfigurationPiecesTest, "configuration_pieces")
#include "configuration_pieces_test.moc"
