// Tests the logic behind the configuration page, without a window: diffs, validation, completion and drafts.

#include "common/closest_word.h"
#include "gui/inspector/configuration/file_completions.h"
#include "gui/inspector/configuration/findings.h"
#include "gui/inspector/configuration/line_difference.h"
#include "gui/inspector/configuration/node_config_draft.h"
#include "gui/inspector/configuration/typed_flag.h"
#include "support/registry.h"

#include <QTest>

using namespace halab;
using namespace halab::app;

namespace {

const QString validPrometheusConfig =
    QStringLiteral("global:\n  scrape_interval: 1s\nscrape_configs:\n- job_name: a\n");

lab::NodeSettings makeSettings(const std::string& text, std::vector<std::string> flags)
{
    return {.files = {{.path = "/c.yml", .text = text, .given = "a: 1\n"}},
        .flags = std::move(flags),
        .givenFlags = {"--cluster.peer=a:9094", "--cluster.peer=b:9094"}};
}

} // namespace

class ConfigurationLogicTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void computesAndRevertsLineDiff_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("baseline");
        QTest::addColumn<QList<int>>("changed");
        QTest::addColumn<int>("after");
        QTest::addColumn<QStringList>("removedLines");
        const auto addRow = [](const char* name, const char* text, const char* other, const QList<int>& changed,
                                int after, const QStringList& removedLines) {
            QTest::newRow(name) << QString::fromLatin1(text) << QString::fromLatin1(other) << changed << after
                                << removedLines;
        };
        addRow("the same", "a\nb", "a\nb", {}, -2, {});
        addRow("a line changed", "a\nX\nc", "a\nb\nc", {1}, 0, {"b"});
        addRow("a line more", "a\nb\nc", "a\nc", {1}, -2, {});
        addRow("a line less", "a\nc", "a\nb\nc", {}, 0, {"b"});
        addRow("the first line gone", "b", "a\nb", {}, -1, {"a"});
        addRow("one for two", "t:\n- x\n- y\nend", "t:\n- b\nend", {1, 2}, 0, {"- b"});
    }

    void computesAndRevertsLineDiff()
    {
        QFETCH(QString, text);
        QFETCH(QString, baseline);
        QFETCH(int, after);
        const auto difference = diffLines(text, baseline);
        QTEST(difference.changed, "changed");
        QCOMPARE(difference.removed.isEmpty(), after == -2);
        if (after == -2)
            return;
        QCOMPARE(difference.removed.front().afterLine, after);
        QTEST(difference.removed.front().lines, "removedLines");
        const int line = difference.changed.isEmpty() ? std::max(0, after) : difference.changed.front();
        QCOMPARE(revertHunk(text, baseline, line), baseline);
    }

    void reportsErrorsAtTheirLocation_data()
    {
        QTest::addColumn<lab::NodeKind>("kind");
        QTest::addColumn<bool>("isMain");
        QTest::addColumn<QString>("text");
        QTest::addColumn<int>("line");
        QTest::addColumn<QString>("markedText");
        QTest::addColumn<QString>("expectedText");
        using enum lab::NodeKind;
        const auto addRow = [](const char* name, lab::NodeKind kind, bool isMain, const QString& text, int line,
                                const char* word, const char* message) {
            QTest::newRow(name) << kind << isMain << text << line << QString::fromLatin1(word)
                                << QString::fromLatin1(message);
        };
        addRow("right", Prometheus, true, validPrometheusConfig, -1, "", "");
        addRow("a key misspelt", Prometheus, true,
            QString(validPrometheusConfig).replace("scrape_interval", "scrape_intervall"), 1, "scrape_intervall",
            "field scrape_intervall not found in type config.plain");
        addRow("no duration", Prometheus, true, QString(validPrometheusConfig).replace("1s", "often"), 1, "often",
            "not a valid duration string");
        addRow("a rule's expression", Prometheus, false,
            QStringLiteral("groups:\n- name: g\n  rules:\n  - alert: A\n    expr: up ==\n"), 4, "",
            "could not parse expression");
        addRow("an unknown receiver", Alertmanager, true,
            QStringLiteral("route: {receiver: a}\nreceivers: [{name: b}]\n"), 0, "", "undefined receiver");
        addRow("a template", Alertmanager, false, QStringLiteral("{{ define"), -1, "", "");
    }

    void reportsErrorsAtTheirLocation()
    {
        QFETCH(lab::NodeKind, kind);
        QFETCH(bool, isMain);
        QFETCH(QString, text);
        QFETCH(int, line);
        QFETCH(QString, markedText);
        QFETCH(QString, expectedText);
        const auto found = validateConfigFile({.kind = kind,
            .path = isMain || kind == lab::NodeKind::Prometheus ? "/c.yml" : "/c.tmpl",
            .isMainConfig = isMain,
            .text = text});
        QCOMPARE(found.size(), line < 0 ? 0 : 1);
        if (line < 0)
            return;
        QVERIFY2(found.front().text.contains(expectedText), qPrintable(found.front().text));
        QCOMPARE(found.front().line, line);
        if (!markedText.isEmpty())
            QCOMPARE(text.split(u'\n')[line].mid(found.front().column, found.front().length), markedText);
    }

    void validatesKubernetesManifest()
    {
        const QString text = "apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: b}\nspec:\n  %1\n";
        const auto validate = [&](const char* line) {
            return validateConfigFile({.kind = lab::NodeKind::Kubernetes, .path = "/b.yaml", .text = text.arg(line)});
        };
        QVERIFY(validate("minAvailable: 1").isEmpty());
        const auto found = validate("minAvailible: 1");
        QCOMPARE(found.size(), 1);
        QCOMPARE(std::tuple(found[0].line, found[0].column, found[0].length), std::tuple(4, 2, 12));
        QCOMPARE(found[0].replacement, QStringLiteral("minAvailable"));
        QCOMPARE(found[0].text, QStringLiteral("unknown field \"minAvailible\""));
        QVERIFY2(found[0].help.contains("selector, minAvailable, maxUnavailable"), qPrintable(found[0].help));
    }

    void explainsParserErrors_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("message");
        QTest::addColumn<QString>("sentence");
        const auto addRow = [](const char* name, const char* text, const char* message, const char* sentence) {
            QTest::newRow(name) << QString::fromUtf8(text) << QString::fromUtf8(message) << QString::fromUtf8(sentence);
        };
        addRow("a missing dash", "alerting:\n  alert_relabel_configs:\n    action: labeldrop\n",
            "line 3: cannot unmarshal !!map into []*relabel.Config", "Start each item with a dash");
        addRow("a list with a name", "alerting:\n  alertmanagers:\n    scheme: http\n", "!!map into",
            "A list is expected");
        addRow("a value for a list", "rule_files: rules.yml\n", "!!str `rules.yml` into []string", "not one value");
        addRow("a list for keys", "global:\n- scrape_interval: 1s\n", "!!seq into", "Remove the dash");
        addRow("a list for labels", "global:\n  external_labels: [a]\n", "!!seq into", "Remove the dash");
        addRow("no space after the colon", "global:\n  scrape_interval:1s\n", "!!str", "a space after the colon");
        addRow("a list for a value", "scrape_configs:\n- job_name: [a]\n", "!!seq into string", "not a list");
        addRow("keys for a value", "scrape_configs:\n- job_name: {a: b}\n", "!!map into string", "put it in quotes");
        addRow(
            "text for a number", "scrape_configs:\n- {job_name: a, sample_limit: many}\n", "`many`", "A whole number");
        addRow("text for a switch", "scrape_configs:\n- {job_name: a, honor_labels: maybe}\n", "bool", "true or false");
        addRow("no unit", "global:\n  scrape_interval: 15\n", "duration", "a whole number and a unit");
        addRow("another unit", "global:\n  scrape_interval: 15sec\n", "duration", "a whole number and a unit");
        addRow("a tab", "global:\n\tscrape_interval: 1s\n", "cannot start any token", "not with tabs");
        addRow("a tab after a value", "global:\n  scrape_interval: 1s\n\ta: b\n", "a tab character", "not with tabs");
        addRow("an open bracket", "rule_files: [a\nglobal: {}\n", "',' or ']'", "A closing ] or a comma");
        addRow("an open brace", "global: {scrape_interval: 1s\n", "',' or '}'", "A closing } or a comma");
        addRow("an open quote", "rule_files: [\"a]\n", "end of stream", "never closed");
        addRow("no colon", "global:\n  scrape_interval: 1s\n  scrape_timeout 1s\nrule_files: []\n", "':'", "its colon");
        addRow("too far left", "global:\n  scrape_interval: 1s\n scrape_timeout: 1s\n", "expected key", "indentation");
        addRow("too far right", "global:\n  scrape_interval: 1s\n   scrape_timeout: 1s\n", "mapping values",
            "indentation");
        addRow("a dash after a key", "rule_files: - a\n", "block sequence", "on a new line");
        addRow("a key twice", "global: {}\nglobal: {}\n", "already set", "The key global is written twice");
        addRow(
            "a label twice", "global:\n  external_labels: {a: b, a: c}\n", "already set", "The key a is written twice");
        addRow(
            "a key at the wrong level", "scrape_interval: 1s\n", "not found", "There is no key scrape_interval here");
        addRow("plain already", "global: {scrape_interval: 1s, scrape_timeout: 2s}\n", "greater than", "");
    }

    /// The original error message is preserved next to the explanation.
    void explainsParserErrors()
    {
        QFETCH(QString, text);
        QFETCH(QString, message);
        QFETCH(QString, sentence);
        const auto found = validateConfigFile({.path = "/c.yml", .text = text});
        QVERIFY(!found.isEmpty());
        const auto messageAndHelp = found.front().text + u'\n' + found.front().help;
        QVERIFY2(
            found.front().text.contains(message) && found.front().help.contains(sentence), qPrintable(messageAndHelp));
        QCOMPARE(found.front().help.isEmpty(), sentence.isEmpty());
    }

    void parsesTypedFlags_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("value");
        QTest::addColumn<QString>("expectedText"); // the resulting argument, or a substring of the error
        const auto addRow = [](const char* name, const char* value, const char* expected) {
            QTest::addRow("%s|%s", name, value)
                << QString::fromUtf8(name) << QString::fromUtf8(value) << QString::fromUtf8(expected);
        };
        for (const char* typed : {"--cluster.label=a", "-cluster.label=a", "--cluster.label a", "--cluster.label = a",
                 "--cluster.label=\"a\"", "--cluster.label 'a'", "  --cluster.label=a \\", "- '--cluster.label=a'",
                 "`--cluster.label=a`", "--\ufeffcluster.label=\u200ba\u00a0"}) {
            addRow(typed, "", "--cluster.label=a");
            addRow("cluster.label", typed, "--cluster.label=a");
            addRow("", typed, "--cluster.label=a");
        }
        addRow("cluster.label=a", "", "--cluster.label=a");
        addRow("–cluster.label=a", "", "--cluster.label=a");
        addRow("--cluster.label", " \"a\" \\", "--cluster.label=a");
        addRow("--cluster.label=", "a", "--cluster.label=a");
        addRow("--cluster.label=a", "a", "--cluster.label=a");
        addRow("--cluster.label", "x=y", "--cluster.label=x=y");
        addRow("--cluster.label", "-1", "--cluster.label=-1");
        addRow("--cluster.label='a --b'", "", "--cluster.label=a --b");
        addRow("--cluster.listen-address=", "", "--cluster.listen-address=");
        addRow("--data.snapshots-only", "", "--data.snapshots-only");
        addRow("--no-data.snapshots-only", "", "--no-data.snapshots-only");
        addRow(" ", "", "");
        addRow("", "12s", "no name");
        addRow("--cluster.label", "", "--cluster.label needs a value");
        addRow("--cluster.lable=a", "", "unknown long flag");
        addRow("--cluster.label=a", "b", "a value in both fields");
        addRow("--cluster.label=a --log.level=info", "", "two flags");
        addRow("cluster.label", "--log.level=info", "two flags");
        addRow("--cluster.peer-timeout=4", "", "a whole number and a unit");
        for (const char* infoFlag :
            {"--help", "-h", "--help-long", "--help-man", "--version", "--no-version", "--complete"})
            addRow(infoFlag, "", "only prints a text");
        addRow("--version", "true", "only prints a text");
        addRow("", "--help", "only prints a text");
        addRow("--cluster.label", "help", "--cluster.label=help");
        addRow("--storage.path=/b", "", "--storage.path is in the list twice");
    }

    /// Each non-empty row typed into the flag editor must either become a command-line argument or be rejected. No row
    /// may be silently dropped.
    void parsesTypedFlags()
    {
        QFETCH(QString, name);
        QFETCH(QString, value);
        QFETCH(QString, expectedText);
        const auto flag = parseTypedFlag(name, value);
        QCOMPARE(flag.has_value(), !expectedText.isEmpty());
        if (!flag)
            return;
        NodeConfigDraft draft;
        draft.setFlags({{.name = "storage.path", .value = "/a"}, *flag});
        if (const auto error = draft.flagsError(lab::NodeKind::Alertmanager); !error.isEmpty())
            QVERIFY2(error.contains(expectedText), qPrintable(error));
        else
            QCOMPARE(QString::fromStdString(flagsToArguments({*flag}).front()), expectedText);
    }

    /// An Alertmanager address with the gossip port or an unknown host is valid configuration, but still gets a
    /// warning.
    void warnsAboutWrongAlertmanagerAddresses()
    {
        using enum lab::NodeKind;
        const auto text = QStringLiteral("alerting:\n  alertmanagers:\n  - static_configs:\n    - targets:\n      - "
                                         "am-1:9094\n      - am-3:9093\n      - am-2:9093\n");
        const auto found = validateConfigFile(
            {.path = "/c.yml", .text = text, .nodes = {{"am-1", Alertmanager}, {"am-2", Alertmanager}}});
        QCOMPARE(found.size(), 2);
        QVERIFY(!found[0].isError && found[0].text.startsWith("9094 is the gossip port"));
        QCOMPARE(found[0].replacement, QStringLiteral("am-1:9093"));
        QCOMPARE(found[1].text, QStringLiteral("This lab has no node called am-3."));
        // No fix is offered if it would duplicate an existing target.
        const auto twice = validateConfigFile({.path = "/c.yml",
            .text = QString(text).replace(QStringLiteral("am-3"), QStringLiteral("am-1")),
            .nodes = {{"am-1", Alertmanager}, {"am-2", Alertmanager}}});
        QCOMPARE(twice.size(), 1);
        QVERIFY2(twice[0].replacement.isEmpty(), qPrintable(twice[0].replacement));
    }

    /// Lists partly typed files and the first completion that each must offer. `|` marks the cursor.
    void offersCompletionsAtCursor_data()
    {
        QTest::addColumn<lab::NodeKind>("kind");
        QTest::addColumn<bool>("isMain");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("first");
        using enum lab::NodeKind;
        const auto addRow = [](const char* text, lab::NodeKind kind, bool isMain, const char* first) {
            QTest::newRow(text) << kind << isMain << QString::fromLatin1(text) << QString::fromLatin1(first);
        };
        addRow("glo|", Prometheus, true, "global: ");
        addRow("global:\n  eval|", Prometheus, true, "evaluation_interval: ");
        addRow("scrape_configs:\n- job_name: a\n  static_configs:\n  - targets:\n    - am|", Prometheus, true,
            "am-1:9093");
        addRow("scrape_configs:\n- job_name: a\n  metr|", Prometheus, true, "metrics_path: ");
        addRow("scrape_configs:\n- static_configs: []\n  scrape_interval: 1|", Prometheus, true, "1s");
        addRow("groups:\n- name: a\n  rules:\n  - alert: A\n    keep|", Prometheus, false, "keep_firing_for: ");
        addRow("route:\n  routes:\n  - group_w|", Alertmanager, true, "group_wait: ");
        addRow("route:\n  receiver: n|\nreceivers:\n- name: night", Alertmanager, true, "night");
        addRow("receivers:\n- name: a\n  webhook_configs:\n  - ur|", Alertmanager, true, "url: ");
        addRow(
            "receivers:\n- name: a\n  webhook_configs:\n  - url: http://am|", Alertmanager, true, "http://am-1:9093/");
        addRow("other:\n  a|", Alertmanager, true, "");
    }

    void offersCompletionsAtCursor()
    {
        QFETCH(lab::NodeKind, kind);
        QFETCH(bool, isMain);
        QFETCH(QString, text);
        const auto cursor = text.indexOf(u'|');
        const auto before = text.left(cursor);
        const auto found = fileCompletions({.kind = kind,
                                               .path = "/c.yml",
                                               .isMainConfig = isMain,
                                               .text = text.remove(cursor, 1),
                                               .nodes = {{"am-1", lab::NodeKind::Alertmanager}}},
            int(before.count(u'\n')), int(cursor - before.lastIndexOf(u'\n') - 1));
        QTEST(found.candidates.isEmpty() ? QString() : found.candidates.front().text, "first");
    }

    /// Lists configuration texts and the first line of the expected key help. `|` marks the cursor, which may be in the
    /// key or in its value.
    void describesKeyAtCursor_data()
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
    void describesKeyAtCursor()
    {
        QFETCH(QString, text);
        const auto cursor = text.indexOf(u'|');
        const auto before = text.left(cursor);
        const auto description = keyHelpAt({.kind = lab::NodeKind::Prometheus,
                                               .path = "/c.yml",
                                               .isMainConfig = true,
                                               .text = text.remove(cursor, 1),
                                               .nodes = {}},
            int(before.count(u'\n')), int(cursor - before.lastIndexOf(u'\n') - 1));
        QTEST(description.section(u'\n', 0, 0), "key");
    }

    void suggestsClosestWord()
    {
        const QStringList words{"scrape_interval", "evaluation_interval", "scrape_timeout"};
        QCOMPARE(closestWord("evaluation_intervall", words), QStringLiteral("evaluation_interval"));
        QCOMPARE(closestWord("scrape_timeout", words), QString());
        QCOMPARE(closestWord("zebra", words), QString());
    }

    void reportsEachErrorSeparately()
    {
        const auto found = validateConfigFile({.path = "/c.yml", .text = QStringLiteral("global:\n  a: 1\n  b: 2\n")});
        QCOMPARE(found.size(), 2);
        QCOMPARE(found[0].line, 1);
        QCOMPARE(found[1].line, 2);
    }

    /// When a node's configuration file changes, the editor's draft must take over the new text, unless the student has
    /// edited that file.
    void draftTracksEditsAndNodeChanges()
    {
        const std::vector<std::string> flags{"--cluster.peer=a:9094", "--cluster.peer=b:9094"};
        NodeConfigDraft draft;
        draft.syncWithNode(makeSettings("a: 1\n", flags));
        QVERIFY(draft.matchesOriginal());
        draft.syncWithNode(makeSettings("a: 2\n", flags));
        QCOMPARE(draft.files().front().edited, QStringLiteral("a: 2\n"));
        draft.setFileText("/c.yml", "a: 3\n");
        draft.syncWithNode(makeSettings("a: 4\n", flags));
        QCOMPARE(draft.files().front().edited, QStringLiteral("a: 3\n"));

        draft.setFlags({{"cluster.peer", "a:9094"}, {"cluster.peer", "c:9094"}, {"log.level", "debug"}});
        QVERIFY(draft.hasUnsentFlags());
        const auto commands = draft.commit("am", true);
        QCOMPARE(commands.size(), std::size_t{2});
        QCOMPARE(commands[0].fault, std::string("config.set"));
        QCOMPARE(commands[0].text, std::string("a: 3\n"));
        QCOMPARE(commands[1].flags.at("cluster.peer"), (std::vector<std::string>{"a:9094", "c:9094"}));
        QVERIFY(!draft.hasUnsentFiles() && !draft.hasUnsentFlags() && draft.canUndo());

        draft.undo();
        const auto undoCommands = draft.commit("am", true);
        QCOMPARE(undoCommands[0].text, std::string("a: 4\n"));
        QVERIFY(undoCommands[1].flags.at("log.level").empty()); // the flag is removed
        QVERIFY(!draft.canUndo());
        draft.resetToOriginal();
        QCOMPARE(draft.files().front().edited, QStringLiteral("a: 1\n"));
    }

    void replicaGetsChangeOnceAndKeepsItsOwnLines()
    {
        NodeConfigDraft source, replica;
        source.syncWithNode(makeSettings("replica: a\nx: 1\n", {"--cluster.peer=b:9094"}));
        replica.syncWithNode(makeSettings("replica: b\nx: 1\n", {"--cluster.peer=a:9094"}));
        source.setFileText("/c.yml", "replica: a\nx: 1\ny: 2\n");
        source.commit("a", true);
        QVERIFY(replica.copyFileChange(source, "/c.yml"));
        QVERIFY(replica.copyFileChange(source, "/c.yml"));
        source.setFileText("/c.yml", "replica: c\nx: 1\ny: 2\n");
        source.setFlags({{"cluster.peer", "c:9094"}});
        QVERIFY(!replica.copyFileChange(source, "/c.yml") && !replica.copyFlagChange(source));
        QCOMPARE(replica.files().front().edited, QStringLiteral("replica: b\nx: 1\ny: 2\n"));
        QVERIFY(!replica.hasUnsentFlags());
    }

    /// discardEdits() resets the draft to the node's current files and flags, and clears the undo history. The app
    /// discards a draft after the lab has applied its own solution.
    void discardingDraftRevertsToNodeSettings()
    {
        NodeConfigDraft draft;
        draft.syncWithNode(makeSettings("a: 1\n", {"--cluster.peer=a:9094"}));
        draft.setFileText("/c.yml", "a: 2\n");
        draft.commit("am", true);
        draft.setFileText("/c.yml", "a: 3\n");
        draft.setFlags({{"cluster.peer", "a:9093"}});
        draft.syncWithNode(makeSettings("a: 4\n", {"--cluster.peer=b:9094"}));
        QVERIFY(draft.hasUnsentFiles() && draft.hasUnsentFlags());
        draft.discardEdits();
        QVERIFY(!draft.hasUnsentFiles() && !draft.hasUnsentFlags() && !draft.canUndo());
        QCOMPARE(draft.files().front().edited, QStringLiteral("a: 4\n"));
        QCOMPARE(draft.flags(), (QList<FlagText>{{"cluster.peer", "b:9094"}}));
    }

    /// Invisible characters are shown escaped, and the escaped text must not be written back by accident.
    void fileWithHiddenCharactersIsReadOnly()
    {
        NodeConfigDraft draft;
        draft.syncWithNode(makeSettings("a: \u202e1\r\n", {}));
        QVERIFY(!draft.files().front().isEditable);
        QCOMPARE(draft.files().front().edited, QStringLiteral("a: \\u202e1\n"));
        draft.setFileText("/c.yml", "b\n");
        QVERIFY(!draft.hasUnsentFiles());
        draft.syncWithNode(makeSettings("a: 1\r\n", {}));
        QVERIFY(draft.files().front().isEditable);
    }
};

HALAB_TEST(ConfigurationLogicTest, "configuration_pieces")
#include "configuration_pieces_test.moc"
