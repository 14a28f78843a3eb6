// What the linter says to the files of a lab's nodes, and the repair of it in the editor.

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

    /// As the lab gives them.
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

    /// The linter is silent about what it cannot read, which must not pass for a repair.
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

    /// Two files, each right by itself: the mistake is that they differ.
    void allNodesTogether()
    {
        const auto findings = all(lint(folder(), nodes()));
        QVERIFY(isAbout(findings, "differ in the label replica"));
        const auto error = std::ranges::find(findings, true, &Finding::isError);
        QVERIFY(error != findings.end() && error->length > 0);
    }

    /// Where the repair is certain it comes with the finding.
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

    /// It goes on below instead of moving all others out of sight, and what is said to it stands below all of it.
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

    /// Four mistakes are to be found in the lab's files: the editor names none of them, but one that the student makes.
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

    /// A click writes the repair, as one step of undo, and never where something else stands by now.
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
