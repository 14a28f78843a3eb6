// Tests linting of the nodes' files in a lab, and applying repairs in the editor.

#include "app/lab_window.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/draft_lint.h"
#include "gui/inspector/configuration/file_editor.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "support/registry.h"

#include <QPushButton>
#include <QScrollBar>

#include <algorithm>

using namespace halab;
using namespace halab::app;
using test::LabWindow;

class EditorLintTest : public QObject {
    Q_OBJECT

    static std::string labFolder() { return (LabWindow::labs() + QStringLiteral("/one-label-too-many")).toStdString(); }

    /// Returns the lab's nodes that have files, with their original files and flags.
    static QList<EditedNode> originalNodes()
    {
        const auto machine = makeMachineHost();
        const auto nodes = lab::loadNodes(machine->host().disk(), labFolder()).value();
        QList<EditedNode> out;
        for (const auto& node : nodes) {
            if (node.originalFiles.empty())
                continue;
            EditedNode written{.name = QString::fromStdString(node.name),
                .kind = node.kind,
                .flags = flagsFromArguments(node.arguments),
                .files = {}};
            for (const auto& [path, text] : node.originalFiles)
                written.files.insert(QString::fromStdString(path), QString::fromStdString(text));
            out << written;
        }
        return out;
    }

    static QList<EditorFinding> allFindings(const FindingsByNodeFile& files)
    {
        QList<EditorFinding> out;
        for (const auto& findings : files)
            out << findings;
        return out;
    }

    static bool anyFindingContains(const QList<EditorFinding>& findings, const char* text)
    {
        return std::ranges::any_of(
            findings, [&](const EditorFinding& finding) { return finding.text.contains(QLatin1String(text)); });
    }

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }

    /// Lint rules find nothing in an unparsable file. Without an "unreadable" finding, breaking the file would count as
    /// repairing it.
    void reportsInvalidConfigAsUnreadable()
    {
        const auto unreadableAfter = [](const std::function<void(EditedNode&)>& change) {
            auto written = originalNodes();
            change(*std::ranges::find(written, QStringLiteral("prometheus-1"), &EditedNode::name));
            QStringList out;
            for (const auto& finding : lintForGuide(labFolder(), written))
                if (finding.rule == lab::LintFinding::unreadableRule)
                    out << QString::fromStdString(finding.node + ':' + finding.file);
            return out.join(u' ');
        };
        const QString file = "/etc/prometheus/prometheus.yml";
        QCOMPARE(unreadableAfter([](EditedNode&) {}), QString());
        for (const char* typed : {"alerting:\n  alert_rel\n", "alerting:\n  alert_rel:\n", "alerting: [\n"})
            QCOMPARE(unreadableAfter([&](EditedNode& node) { node.files[file].replace("alerting:\n", typed); }),
                "prometheus-1:" + file);
        QCOMPARE(unreadableAfter([](EditedNode& node) { node.flags << flagsFromArguments({"--log.level=loud"}); }),
            "prometheus-1:");
    }

    /// Each Prometheus configuration is valid on its own. The error is that the two differ in the label `replica`.
    void findsInconsistencyBetweenNodes()
    {
        const auto findings = allFindings(lintEditedNodes(labFolder(), originalNodes()));
        QVERIFY(anyFindingContains(findings, "differ in the label replica"));
        const auto error = std::ranges::find(findings, true, &EditorFinding::isError);
        QVERIFY(error != findings.end() && error->length > 0);
    }

    void attachesUnambiguousRepair()
    {
        auto written = originalNodes();
        for (auto& node : written)
            for (auto& text : node.files)
                if (node.kind == lab::NodeKind::Prometheus)
                    text.replace(QStringLiteral("alertmanager-2:9093"), QStringLiteral("alertmanager-2:9094"));
        const auto findings = allFindings(lintEditedNodes(labFolder(), written));
        const auto repairable = std::ranges::find_if(findings, [](const EditorFinding& finding) {
            return finding.repair && finding.repair->after.contains(QStringLiteral("9093"));
        });
        QVERIFY(repairable != findings.end());
    }

    /// A long line in the editor must wrap instead of scrolling horizontally. The note with the line's lint finding
    /// must appear below the whole wrapped line.
    void wrapsLongLineAboveItsNote()
    {
        FileEditor editor;
        editor.resize(260, 400);
        editor.show();
        editor.loadText(QStringLiteral("a: 1\nb: [first value, second value, third value, fourth value]\nc: 1\n"));
        editor.showFindings({{.line = 1, .column = 0, .length = 1, .text = QStringLiteral("b is long.")}});
        const auto* note = editor.findChild<QFrame*>(QStringLiteral("lineNote"));
        QVERIFY(note);
        QVERIFY(note->isVisible());
        editor.goToLine(1); // the cursor is at its end
        QCOMPARE(editor.horizontalScrollBar()->maximum(), 0);
        QVERIFY(note->geometry().top() >= editor.cursorRect().bottom());
        editor.goToLine(2);
        QVERIFY(note->geometry().bottom() <= editor.cursorRect().top());
    }

    /// The lab contains planted mistakes. The editor shows no finding for the original file of prometheus-1, but
    /// reports a mistake that the student adds.
    void hidesFindingsThatStudentMustDiscover()
    {
        LabWindow lab;
        test::Student student(lab.window());
        lab.open(QStringLiteral("four-mistakes"));
        lab.page().select(QStringLiteral("prometheus-1"));
        lab.page().inspector()->tabs()->setCurrent(QStringLiteral("config"));
        auto* editor = lab.page().inspector()->configurationPage()->editor();
        QVERIFY(student.waitFor([&] { return editor->text().contains(QStringLiteral("alertmanager-1:9094")); }));
        QVERIFY(editor->findings().isEmpty());
        editor->replaceText(editor->text().replace(QStringLiteral("-1:9094"), QStringLiteral("-2:9094")));
        QVERIFY(student.waitFor([&] { return anyFindingContains(editor->findings(), "gossip port"); }));
    }

    /// A repair is a single undo step. The editor skips a repair if the line has changed since it was linted.
    void editorAppliesRepair()
    {
        FileEditor editor;
        editor.resize(600, 400);
        editor.show();
        editor.loadText(QStringLiteral("a: 1\nb: [x]\n"));
        EditorFinding finding{.line = 1, .column = 0, .length = 1, .text = QStringLiteral("b lacks y.")};
        finding.repair = EditorRepair{
            .line = 1, .column = 5, .before = {}, .after = QStringLiteral(", y"), .lineText = QStringLiteral("b: [x]")};
        EditorFinding second{.line = 1, .column = 0, .length = 1, .text = QStringLiteral("And z.")};
        editor.showFindings({finding, second});
        const auto notes = editor.findChildren<QFrame*>(QStringLiteral("lineNote"));
        QCOMPARE(notes.size(), 2);
        QVERIFY(!notes[0]->geometry().intersects(notes[1]->geometry()));
        auto* fixButton = notes[0]->findChild<QPushButton*>(QStringLiteral("lineNoteFix"));
        QVERIFY(fixButton && fixButton->isVisible());
        QTest::mouseClick(fixButton, Qt::LeftButton);
        QCOMPARE(editor.text(), QStringLiteral("a: 1\nb: [x, y]\n"));
        editor.undo();
        QCOMPARE(editor.text(), QStringLiteral("a: 1\nb: [x]\n"));
        editor.loadText(QStringLiteral("a: 1\nb: [y]\n"));
        editor.applyFix(finding);
        QCOMPARE(editor.text(), QStringLiteral("a: 1\nb: [y]\n"));
    }
};

HALAB_TEST(EditorLintTest, "linted")
#include "linted_test.moc"
