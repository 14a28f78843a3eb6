// Tests a step that asks the student to change files and flags: the lines to type form a code block, the editor has
// enough space and opens at the relevant line, and forms are prefilled for the step.

#include "app/interface/clipped.h"
#include "app/lab_window.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/file_editor.h"
#include "gui/inspector/configuration/flag_list.h"
#include "gui/inspector/pages/silence_tools.h"
#include "gui/kit/widgets/text/term_label.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "gui/workspace/panes/lab_panes.h"
#include "support/registry.h"

#include <QClipboard>
#include <QDialog>
#include <QDir>
#include <QFile>
#include <QLineEdit>
#include <QProcess>
#include <QTextBlock>

#include <algorithm>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

namespace editor_room {

constexpr auto labText = R"lab(halab: 1
id: edit
title: Edit
runtimes: [simulated]
timings: {classroom: {}}
topology:
  defaults:
    prometheus: {args: {config.file: /prometheus.yml}}
    alertmanager:
      files: {/config.yml: alertmanager.yml}
      args: {config.file: /config.yml, cluster.gossip-interval: 50ms, log.level: info, storage.path: /a}
  nodes:
    prometheus-1: {kind: prometheus, files: {/prometheus.yml: a.yml, /rules.yml: rules.yml}}
    prometheus-2: {kind: prometheus, files: {/prometheus.yml: b.yml, /rules.yml: rules.yml}}
    alertmanager-1: {kind: alertmanager, args: {cluster.peer: "alertmanager-2:9094"}}
    alertmanager-2: {kind: alertmanager, args: {cluster.peer: "alertmanager-1:9094"}}
    app: {kind: receiver}
    webhook: {kind: receiver}
ready:
  - {id: r, title: ready, am.cluster: {at: alertmanager-1, status: ready}, eventually: {within: 60s}}
steps:
  - id: change
    title: Change the configuration
    text: |-
      1. Open *Configuration* and add `alert_relabel_configs` below `alerting`:

         ```yaml
         alert_relabel_configs:
         - action: labeldrop
           regex: replica
         ```

      2. Set `--storage.path=/data-2` on **alertmanager-1**.
    kind: repair
    solve:
      - config.set: {node: prometheus-1, file: /prometheus.yml, source: a-mended.yml}
      - config.set: {node: prometheus-2, file: /prometheus.yml, source: b-mended.yml}
      - args.set: {node: alertmanager-1, args: {storage.path: /data-2}}
      - config.set: {node: alertmanager-2, file: /config.yml, path: route.group_interval, value: 1m}
    checks:
      - {id: c, title: No label, points: 50, lint: {rules: replica-label-in-alerts}}
    hints: [{after: 1h, say: Drop the label.}]
  - id: silence
    title: Silence it
    text: Create a silence.
    kind: do
    solve: [{silence.create: {at: alertmanager-1, match: {alertname: Backup, instance: "app:8080"}}}]
    checks:
      - {id: s, title: Silenced, points: 50, event: {kind: silence.created}}
finish: {text: Done.}
)lab";

constexpr auto prometheusText = R"(global:
  scrape_interval: 15s
  scrape_timeout: 5s
  external_labels:
    replica: a

alerting:
  alertmanagers:
  - static_configs:
    - targets:
      - alertmanager-1:9093
      - alertmanager-2:9093

rule_files:
- rules.yml

scrape_configs:
- job_name: app
  static_configs:
  - targets:
    - app:8080
- job_name: prometheus
  static_configs:
  - targets:
    - prometheus-1:9090
    - prometheus-2:9090
)";

constexpr auto alertmanagerText = R"(route:
  receiver: w
  group_interval: 5m
receivers:
- name: w
  webhook_configs:
  - url: http://webhook:8080/
)";

const QString relabelSnippet = QStringLiteral("alert_relabel_configs:\n- action: labeldrop\n  regex: replica");

} // namespace editor_room

class ConfigEditingStepTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        LabWindow::useOwnSettings();
        const QByteArray first = editor_room::prometheusText;
        const auto second = QByteArray(first).replace("replica: a", "replica: b");
        const auto repaired = [](QByteArray text) {
            text.replace("alerting:\n", "alerting:\n  alert_relabel_configs: [{action: labeldrop, regex: replica}]\n");
            return text.prepend("# A comment is no change.\n");
        };
        writeLabFile("lab.yaml", editor_room::labText);
        writeLabFile("a.yml", first);
        writeLabFile("b.yml", second);
        writeLabFile("a-mended.yml", repaired(first));
        writeLabFile("b-mended.yml", repaired(second).replace("  scrape_timeout: 5s\n", ""));
        writeLabFile("rules.yml", "groups: [{name: g, rules: [{alert: AppDown, expr: up == 0}]}]\n");
        writeLabFile("alertmanager.yml", editor_room::alertmanagerText);
        QSettings().setValue(QStringLiteral("details"), false);
        m_lab = std::make_unique<LabWindow>(QSize(1366, 768), m_folder.path());
        m_student = std::make_unique<Student>(m_lab->window());
        m_lab->open(QStringLiteral("edit"));
    }
    void cleanupTestCase()
    {
        m_student.reset();
        m_lab.reset();
    }

    void opensAtLineThatStepChanges_data()
    {
        QTest::addColumn<QString>("node");
        QTest::addColumn<QString>("line");
        QTest::newRow("lines are added below it") << "prometheus-1"
                                                  << "alerting:";
        QTest::newRow("it is deleted") << "prometheus-2"
                                       << "  scrape_timeout: 5s";
        QTest::newRow("its value changes") << "alertmanager-2"
                                           << "  group_interval: 5m";
    }
    void opensAtLineThatStepChanges()
    {
        QFETCH(QString, node);
        openConfigOf(node);
        QTEST(editor().textCursor().block().text(), "line");
        QVERIFY(editor().viewport()->rect().contains(editor().cursorRect()));
        QVERIFY2(!editor().textCursor().hasSelection(), "the first key would replace the line");
    }

    void showsAtLeastEighteenLines()
    {
        openConfigOf(QStringLiteral("prometheus-1"));
        const auto validText = editor().text();
        const auto verifyVisibleLines = [&](const QString& screenshotName, int lines) {
            m_student->rest();
            QVERIFY2(visibleLineCount(editor()) >= lines,
                qPrintable(screenshotName + QString::number(visibleLineCount(editor()))));
            QVERIFY(isFullyVisible(find("configurationReload")) && isFullyVisible(find("configurationRestart")));
            QCOMPARE(test::findClippedWidgets(m_lab->window()), QStringList());
            m_lab->pictures(QStringLiteral("room-") + screenshotName);
        };
        const auto invalidText = QString(validText).replace(QStringLiteral("alerting:\n"),
            QStringLiteral("alerting:\n  alert_relabel_configs:\n    action: labeldrop\n"));
        editor().replaceText(invalidText);
        QVERIFY(waitForStatus("A reload would fail"));
        QVERIFY(m_student->waitFor(
            [&] { return lineNotesText().contains(QStringLiteral("[]*relabel.Config\nA list is")); }));
        verifyVisibleLines(QStringLiteral("error"), 18);
        m_student->click(find("configurationReload"));
        QVERIFY(waitForStatus("Reload failed"));
        verifyVisibleLines(QStringLiteral("refused"), 18);
        editor().replaceText(QString(validText).replace(QStringLiteral("replica: a"), QStringLiteral("replica: b")));
        QVERIFY(m_student->waitFor([&] { return editor().findings().isEmpty(); }));
        verifyVisibleLines(QStringLiteral("right"), 20);
        QVERIFY(m_lab->page().topology()->isVisible());
        QVERIFY(editor().viewport()->width() >= editor().fontMetrics().horizontalAdvance(QString(80, u'x')));
        m_lab->page().setDetails(true);
        verifyVisibleLines(QStringLiteral("details"), 18);
        QVERIFY(m_lab->page().bottomPane()->isVisible());
        editor().replaceText(invalidText + u'\n'); // must differ from the text that the node already has
        QVERIFY(waitForStatus("A reload would fail"));
        verifyVisibleLines(QStringLiteral("details-error"), 18);
        m_student->click(find("configurationReload"));
        QVERIFY(waitForStatus("Reload failed"));
        verifyVisibleLines(QStringLiteral("details-refused"), 18);
        m_lab->page().setDetails(false);
        m_student->click(find("configurationGiven"));
        m_student->click(find("configurationReload"));
        QVERIFY(waitForStatus("In use"));
    }

    /// The linter reports the problem that the student must repair in this step. Its note includes the solution only
    /// after the step's last hint has been shown.
    void hidesLinterFixUntilLastHint()
    {
        openConfigOf(QStringLiteral("prometheus-1"));
        QVERIFY(m_student->waitFor(
            [&] { return lineNotesText().contains(QStringLiteral("differ in the label replica")); }));
        QCOMPARE(editor().findings().size(), 1);
        QVERIFY2(!lineNotesText().contains(QStringLiteral("labeldrop")), qPrintable(lineNotesText()));
        m_lab->pictures(QStringLiteral("room-linter"));
        m_lab->window().controller().showHint(0);
        QVERIFY(m_student->waitFor([&] { return lineNotesText().contains(QStringLiteral("labeldrop")); }));
    }

    void opensFlagsWhenStepChangesFlag()
    {
        openConfigOf(QStringLiteral("alertmanager-1"));
        m_lab->pictures(QStringLiteral("room-flags"));
        QVERIFY2(!editor().isVisible(), "flags and a file share the height");
        for (const auto* row : page().flags()->rows())
            QVERIFY2(isFullyVisible(row->valueField()), qPrintable(row->flag().name));
        QVERIFY(isFullyVisible(find("configurationRestart")) && isFullyVisible(find("configurationReload")));
        for (int i = 0; i < 6; ++i) { // more rows than fit
            m_student->click(find("addFlag"));
            QVERIFY(isFullyVisible(page().flags()->rows().last()->nameField()));
        }
        auto* first = page().flags()->rows().first();
        QVERIFY(!isFullyVisible(first->valueField()));
        first->valueField()->setFocus(Qt::OtherFocusReason);
        m_student->type(QStringLiteral("1"));
        QVERIFY2(isFullyVisible(first->valueField()), "what is typed is out of sight");
        m_student->click(find("configurationGiven"));
    }

    /// Reload stores the edited flags in the node's settings, and the guide then asks for a restart to apply them.
    /// Invalid flags are not stored.
    void reloadStoresFlagsForNextRestart()
    {
        openConfigOf(QStringLiteral("alertmanager-1"));
        const auto reloadWith = [&](const char* level) {
            auto* field = qobject_cast<QLineEdit*>(find("flag:log.level"));
            field->setFocus(Qt::OtherFocusReason);
            field->selectAll();
            m_student->type(QString::fromLatin1(level));
            qobject_cast<QAbstractButton*>(find("configurationReload"))->click(); // lets no answer of the lab arrive
        };
        reloadWith("loud");
        QVERIFY(waitForStatus("would not start with these flags"));
        QVERIFY(hasFlag("--log.level=info"));
        reloadWith("debug");
        QVERIFY2(!page().isApplied(), "a late answer to the first reload would close the editor");
        QVERIFY(hasFlag("--log.level=debug"));
        QVERIFY(page().unsentCommands().empty());
        const auto guideRequestsRestart = [&] {
            return std::ranges::any_of(m_student->snapshot()->guide.obstacles, [](const auto& obstacle) {
                return obstacle.node == "alertmanager-1" && obstacle.repairAction == "restart";
            });
        };
        QVERIFY2(m_student->waitFor(guideRequestsRestart), m_student->story());
        QVERIFY(waitForStatus("Restart alertmanager-1 to apply the changed flags"));
        m_student->click(find("configurationRestart"));
        QVERIFY(waitForStatus("In use since"));
        QVERIFY(m_student->waitFor([&] { return !guideRequestsRestart(); }));
        m_student->click(find("configurationGiven"));
        QVERIFY(hasFlag("--log.level=debug"));
        m_student->click(find("configurationRestart"));
        QVERIFY(hasFlag("--log.level=info") && waitForStatus("In use since"));
    }

    /// A flag can be typed as "--name=value", both in a new row of the flag list and in a flag's value field. An
    /// invalid row prevents the node's restart.
    void acceptsFlagsAsPrintedInGuide()
    {
        openConfigOf(QStringLiteral("alertmanager-1"));
        auto* path = qobject_cast<QLineEdit*>(find("flag:storage.path"));
        path->setFocus(Qt::OtherFocusReason);
        path->selectAll();
        m_student->type(QStringLiteral("--storage.path=/data-2"));
        m_student->click(find("addFlag"));
        QCOMPARE(path->text(), QStringLiteral("/data-2"));
        m_student->type(QStringLiteral("--cluster.peer-timeout=12s --cluster.label=a"));
        m_student->click(find("configurationRestart"));
        QVERIFY(waitForStatus("One row holds two flags"));
        m_lab->pictures(QStringLiteral("room-flag-refused"));
        openConfigOf(QStringLiteral("alertmanager-2"));
        openConfigOf(QStringLiteral("alertmanager-1"));
        QVERIFY(waitForStatus("One row holds two flags"));
        QVERIFY(!hasFlag("--storage.path=/data-2"));
        auto* name = page().flags()->rows().last()->nameField();
        name->setFocus(Qt::OtherFocusReason);
        name->selectAll();
        m_student->type(QStringLiteral("--cluster.peer-timeout=12s"));
        m_student->key(Qt::Key_Return);
        QVERIFY(!hasFlag("--cluster.peer-timeout=12s"));
        m_student->click(find("configurationRestart"));
        QVERIFY(waitForStatus("In use since"));
        QVERIFY(hasFlag("--cluster.peer-timeout=12s") && hasFlag("--storage.path=/data-2"));
    }

    void copiesChangedFlagToReplica()
    {
        openConfigOf(QStringLiteral("alertmanager-2"));
        qobject_cast<QLineEdit*>(find("flag:log.level"))->setText(QStringLiteral("warn"));
        m_student->click(find("forAllReplicas"));
        m_student->click(find("configurationRestart"));
        QVERIFY(hasFlag("--log.level=warn") && hasFlag("--cluster.peer=alertmanager-2:9094"));
        openConfigOf(QStringLiteral("alertmanager-1"));
        QVERIFY(waitForStatus("In use since"));
    }

    void copiesStepCodeVerbatim()
    {
        auto* label = m_student->find<TermLabel>({}, m_lab->page().guide());
        QVERIFY(label);
        m_student->rest();
        m_student->comeBack();
        label->setFocus(Qt::OtherFocusReason);
        QTextDocument document;
        document.setHtml(label->QLabel::text());
        label->setSelection(0, document.characterCount() - 1);
        QTest::keyClick(label, Qt::Key_C, Qt::ControlModifier);
        const auto copied = QGuiApplication::clipboard()->text();
        QVERIFY2(copied.contains(editor_room::relabelSnippet), qPrintable(copied));
        QVERIFY2(copied.contains(QStringLiteral("2. Set --storage.path=/data-2 on")), qPrintable(copied));
    }

    void terminalPreservesCodeBlockLines()
    {
        QProcess program;
        program.start(qEnvironmentVariable("HALAB_BIN_DIR") + QStringLiteral("/halab"),
            {QStringLiteral("run"), m_folder.filePath(QStringLiteral("edit")), QStringLiteral("--solve"),
                QStringLiteral("--runtime=simulated")});
        QVERIFY(program.waitForFinished(test::waitTimeoutMs));
        const auto out = QString::fromUtf8(program.readAllStandardOutput());
        const auto lines = QStringLiteral("alerting:\n") + editor_room::relabelSnippet;
        QVERIFY2(out.contains(QString(lines).replace(u'\n', QStringLiteral("\n        "))), qPrintable(out));
    }

    void appNodeHasNoReceiverTabs()
    {
        auto* tabs = m_lab->page().inspector()->tabs();
        m_lab->page().select(QStringLiteral("app"));
        QVERIFY(!tabs->button(QStringLiteral("notifications")) && !tabs->button(QStringLiteral("config")));
        QCOMPARE(tabs->current(), QStringLiteral("log"));
        m_lab->page().select(QStringLiteral("webhook"));
        QCOMPARE(tabs->current(), QStringLiteral("notifications"));
        QVERIFY(tabs->button(QStringLiteral("config")));
    }

    void prefillsSilenceFromExercise()
    {
        showSilences();
        m_student->click(find("newSilence"));
        auto* dialog = m_student->find<QDialog>(QStringLiteral("silenceDialog"));
        QVERIFY(dialog);
        QCOMPARE(dialog->findChild<QLineEdit*>(QStringLiteral("matchers"))->text(),
            QStringLiteral("alertname=\"Backup\", instance=\"app:8080\""));
        dialog->reject();
    }

    /// Opening another lab clears the status message of the silence tools. If the new exercise defines no silence, the
    /// silence form proposes an alert from the exercise's rules.
    void resetsSilenceToolsForNextLab()
    {
        auto* tools = m_lab->page().inspector()->findChild<SilenceTools*>();
        tools->importFrom(m_folder.filePath(QStringLiteral("missing.json")));
        QVERIFY(!tools->statusText().isEmpty());
        const QByteArray lab = editor_room::labText;
        writeLabFile("lab.yaml", lab.left(lab.indexOf("  - id: silence")).replace("points: 50", "points: 100"));
        m_lab->window().controller().close();
        m_lab->open(QStringLiteral("edit"));
        showSilences();
        QCOMPARE(tools->statusText(), QString());
        m_student->click(find("newSilence"));
        const auto* matchers = m_student->find<QLineEdit>(QStringLiteral("matchers"));
        QVERIFY(matchers);
        QCOMPARE(matchers->text(), QStringLiteral("alertname=\"AppDown\""));
    }

private:
    static bool isFullyVisible(const QWidget* widget)
    {
        return widget && widget->visibleRegion().boundingRect() == widget->rect();
    }

    /// Returns the number of visible file lines, excluding inline notes, or 0 if the editor is partly hidden.
    static int visibleLineCount(const FileEditor& editor)
    {
        const auto viewportRect = editor.viewport()->rect();
        int count = 0;
        for (auto line = editor.document()->begin(); line.isValid(); line = line.next())
            count += viewportRect.contains(editor.cursorRect(QTextCursor(line))) ? 1 : 0;
        return isFullyVisible(&editor) ? count : 0;
    }

    void writeLabFile(const char* name, const QByteArray& text) const
    {
        QVERIFY(QDir(m_folder.path()).mkpath(QStringLiteral("edit")));
        QFile file(m_folder.filePath(QStringLiteral("edit/") + QLatin1String(name)));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) == text.size());
    }

    ConfigurationPage& page() const { return *m_lab->page().inspector()->configurationPage(); }
    FileEditor& editor() const { return *page().editor(); }
    QWidget* find(const char* name) const { return m_student->find(QString::fromLatin1(name)); }

    void showPage(const QString& node, const QString& id)
    {
        m_student->comeBack();
        m_student->clickNode(node);
        m_lab->page().inspector()->tabs()->setCurrent(id);
        m_student->rest();
    }
    void openConfigOf(const QString& node) { showPage(node, QStringLiteral("config")); }
    void showSilences() { showPage(QStringLiteral("alertmanager-2"), QStringLiteral("silences")); }

    bool waitForStatus(const char* text) const
    {
        return m_student->waitFor([&] { return page().statusText().contains(QLatin1String(text)); });
    }

    /// Returns the concatenated text of the editor's inline notes.
    QString lineNotesText() const
    {
        QString text;
        for (const auto* note : editor().findChildren<WrapLabel*>(QStringLiteral("lineNoteText")))
            text += note->text().remove(QChar(0x200B));
        return text;
    }

    /// Returns true if the settings of alertmanager-1 contain `flag` exactly once.
    bool hasFlag(const std::string& flag)
    {
        std::optional<lab::NodeSettings> received;
        m_lab->window().controller().settings(
            QStringLiteral("alertmanager-1"), this, [&](const lab::NodeSettings& settings) { received = settings; });
        return m_student->waitFor([&] { return received.has_value(); }) &&
            std::ranges::count(received->flags, flag) == 1;
    }

    QTemporaryDir m_folder;
    /// The window with the running lab. All tests share it, because a lab takes seconds to start.
    std::unique_ptr<LabWindow> m_lab;
    std::unique_ptr<Student> m_student;
};

HALAB_TEST(ConfigEditingStepTest, "editor_room")
#include "editor_room_test.moc"
