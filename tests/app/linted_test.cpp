// Tests linting of the nodes' files in a lab, and applying repairs in the editor.

#include "app/lab_window.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/file_editor.h"
#include "gui/inspector/configuration/linted.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "support/registry.h"

#include <QPushButton>
#include <QScrollBar>

#include <algorithm>

using namespace halab;
using namespace halab::app;
using test::LabWindow;

class LintedTest : public QObject {
    Q_OBJECT

    static std::string folder() { return (LabWindow::labs() + QStringLiteral("/one-label-too-many")).toStdString(); }

    /// Returns the lab's nodes that have files, with their original files and flags.
    static QList<WrittenNode> nodes()
    {
        const auto machine = makeMachineHost();
        const auto nodes = lab::loadNodes(machine->host().disk(), folder()).value();
        QList<WrittenNode> out;
        for (const auto& node : nodes) {
            if (node.originalFiles.empty())
                continue;
            WrittenNode written{.name = QString::fromStdString(node.name),
                .kind = node.kind,
                .flags = flagsOf(node.arguments),
                .files = {}};
            for (const auto& [path, text] : node.originalFiles)
                written.files.insert(QString::fromStdString(path), QString::fromStdString(text));
            out << written;
        }
        return out;
    }

    static QList<Finding> all(const LintedFiles& files)
    {
        QList<Finding> out;
        for (const auto& findings : files)
            out << findings;
        return out;
    }

    static bool isAbout(const QList<Finding>& findings, const char* words)
    {
        return std::ranges::any_of(
            findings, [&](const Finding& one) { return one.text.contains(QLatin1String(words)); });
    }

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }

    /// Lint rules find nothing in an unparsable file, which must not count as a successful repair.
    void whatANodeWouldRefuseIsNoRepair()
    {
        const auto refused = [](const std::function<void(WrittenNode&)>& change) {
            auto written = nodes();
            change(*std::ranges::find(written, QStringLiteral("prometheus-1"), &WrittenNode::name));
            QStringList out;
            for (const auto& finding : lintForGuide(folder(), written))
                if (finding.rule == lab::LintFinding::unreadable)
                    out << QString::fromStdString(finding.node + ':' + finding.file);
            return out.join(u' ');
        };
        const QString file = "/etc/prometheus/prometheus.yml";
        QCOMPARE(refused([](WrittenNode&) {}), QString());
        for (const char* typed : {"alerting:\n  alert_rel\n", "alerting:\n  alert_rel:\n", "alerting: [\n"})
            QCOMPARE(refused([&](WrittenNode& node) { node.files[file].replace("alerting:\n", typed); }),
                "prometheus-1:" + file);
        QCOMPARE(refused([](WrittenNode& node) { node.flags << flagsOf({"--log.level=loud"}); }), "prometheus-1:");
    }

    /// Each file is valid on its own. The error is that they differ.
    void allNodesTogether()
    {
        const auto findings = all(lint(folder(), nodes()));
        QVERIFY(isAbout(findings, "differ in the label replica"));
        const auto error = std::ranges::find(findings, true, &Finding::isError);
        QVERIFY(error != findings.end() && error->length > 0);
    }

    void repairs()
    {
        auto written = nodes();
        for (auto& node : written)
            for (auto& text : node.files)
                if (node.kind == lab::NodeKind::Prometheus)
                    text.replace(QStringLiteral("alertmanager-2:9093"), QStringLiteral("alertmanager-2:9094"));
        const auto findings = all(lint(folder(), written));
        const auto mended = std::ranges::find_if(findings,
            [](const Finding& one) { return one.repair && one.repair->after.contains(QStringLiteral("9093")); });
        QVERIFY(mended != findings.end());
    }

    /// The line wraps instead of scrolling horizontally, and the note appears below its last row.
    void aLongLineInANarrowEditor()
    {
        FileEditor editor;
        editor.resize(260, 400);
        editor.show();
        editor.showText(QStringLiteral("a: 1\nb: [first value, second value, third value, fourth value]\nc: 1\n"));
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

    /// The editor reports none of the lab's four planted mistakes, but does report one that the student adds.
    void theLabsOwnMistakesAreNotNamed()
    {
        LabWindow lab;
        test::Student student(lab.window());
        lab.open(QStringLiteral("four-mistakes"));
        lab.page().select(QStringLiteral("prometheus-1"));
        lab.page().inspector()->tabs()->setCurrent(QStringLiteral("config"));
        auto* editor = lab.page().inspector()->configuration()->editor();
        QVERIFY(student.waitFor([&] { return editor->text().contains(QStringLiteral("alertmanager-1:9094")); }));
        QVERIFY(editor->findings().isEmpty());
        editor->replaceText(editor->text().replace(QStringLiteral("-1:9094"), QStringLiteral("-2:9094")));
        QVERIFY(student.waitFor([&] { return isAbout(editor->findings(), "gossip port"); }));
    }

    /// The repair is a single undo step, and is skipped if the line has changed since.
    void repairInTheEditor()
    {
        FileEditor editor;
        editor.resize(600, 400);
        editor.show();
        editor.showText(QStringLiteral("a: 1\nb: [x]\n"));
        Finding finding{.line = 1, .column = 0, .length = 1, .text = QStringLiteral("b lacks y.")};
        finding.repair = Repair{
            .line = 1, .column = 5, .before = {}, .after = QStringLiteral(", y"), .lineText = QStringLiteral("b: [x]")};
        Finding second{.line = 1, .column = 0, .length = 1, .text = QStringLiteral("And z.")};
        editor.showFindings({finding, second});
        const auto notes = editor.findChildren<QFrame*>(QStringLiteral("lineNote"));
        QCOMPARE(notes.size(), 2);
        QVERIFY(!notes[0]->geometry().intersects(notes[1]->geometry()));
        auto* mend = notes[0]->findChild<QPushButton*>(QStringLiteral("lineNoteFix"));
        QVERIFY(mend && mend->isVisible());
        QTest::mouseClick(mend, Qt::LeftButton);
        QCOMPARE(editor.text(), QStringLiteral("a: 1\nb: [x, y]\n"));
        editor.undo();
        QCOMPARE(editor.text(), QStringLiteral("a: 1\nb: [x]\n"));
        editor.showText(QStringLiteral("a: 1\nb: [y]\n"));
        editor.fix(finding);
        QCOMPARE(editor.text(), QStringLiteral("a: 1\nb: [y]\n"));
    }
};

HALAB_TEST(LintedTest, "linted")
#include "linted_test.moc"
