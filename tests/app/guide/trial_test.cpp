// Tests the exercise "Build a highly available pair" in the window: the guide updates its lint findings while the
// student types, and a trial fills its table of rounds.

#include "app/lab_window.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/file_editor.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/lint_list.h"
#include "gui/learn/guide/rounds_table.h"
#include "support/registry.h"

#include <QPushButton>
#include <QTextBlock>

#include <algorithm>
#include <utility>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class TrialTest : public QObject {
    Q_OBJECT

    static QStringList visibleLabelTexts(const QWidget& widget)
    {
        QStringList out;
        for (const auto* label : widget.findChildren<QLabel*>())
            if (!label->isHidden() && !label->text().isEmpty())
                out << label->text();
        return out;
    }

    static lab::LintFinding makeFinding(const char* rule, const char* message, int line = 3)
    {
        return {.rule = rule,
            .severity = lab::LintFinding::Severity::Error,
            .message = message,
            .fix = "Mend it.",
            .node = "prometheus-1",
            .file = line > 0 ? "/etc/prometheus/prometheus.yml" : "",
            .line = line};
    }

    static lab::CheckView makeLintCheck(const lab::LintFilter& filter, std::vector<lab::LintFinding> findings)
    {
        lab::CheckView check;
        check.lintFilter = filter;
        check.findings = std::move(findings);
        return check;
    }

    /// Returns the findings listed below the lint check of the current step.
    static QStringList shownFindings(Student& student)
    {
        auto* list = student.find<LintList>({});
        QStringList out;
        for (auto* box : list ? list->findChildren<QFrame*>() : QList<QFrame*>())
            out << box->property("finding").toString();
        return out;
    }

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }

    void tableShowsRoundResults()
    {
        RoundsTable table;
        table.show({{.name = "a",
                        .title = "a stopped",
                        .verdict = lab::ExerciseVerdict::Pass,
                        .notificationCount = 1,
                        .timeToFirstNotification = std::chrono::milliseconds{4520},
                        .earned = 9,
                        .points = 9},
            {.name = "b",
                .title = "b stopped",
                .verdict = lab::ExerciseVerdict::Fail,
                .notificationCount = 0,
                .text = "Nobody was told.",
                .points = 9},
            {.name = "c", .title = "c stopped", .running = true, .points = 9}});
        table.resize(320, 200);
        table.setVisible(true);
        const auto texts = visibleLabelTexts(table);
        QVERIFY2(texts.contains(QStringLiteral("4.5 s")) && texts.contains(QStringLiteral("never")),
            qPrintable(texts.join(u'|')));
        QVERIFY(texts.contains(QStringLiteral("Nobody was told.")));
        const auto rows = table.findChildren<RoundRow*>();
        QCOMPARE(rows.size(), 4); // including the header row
        QCOMPARE(rows[1]->accessibleName(), QStringLiteral("a stopped, passed, sent 1 ×, after 4.5 s"));
        QCOMPARE(rows[3]->accessibleName(), QStringLiteral("c stopped, in progress"));
    }

    /// The list shows the findings for unsaved edits immediately. It omits findings of rules that the check excludes.
    void lintListFollowsUnsavedEdits()
    {
        LintList list;
        const lab::LintFilter filter{.rules = {}, .excludedRules = {"quiet"}};
        list.show(makeLintCheck(filter, {makeFinding("one", "One."), makeFinding("two", "Two.", 0)}));
        const auto locations = [&] {
            QStringList out;
            for (auto* locationButton : list.findChildren<QToolButton*>(QStringLiteral("findingPlace")))
                out << locationButton->accessibleName();
            return out;
        };
        QCOMPARE(locations(),
            (QStringList{
                QStringLiteral("prometheus-1, prometheus.yml, line 3"), QStringLiteral("prometheus-1, flags")}));
        list.showDraftFindings(std::vector{makeFinding("two", "Two.", 0), makeFinding("quiet", "Quiet.")});
        QCOMPARE(locations(), QStringList{QStringLiteral("prometheus-1, flags")});
        list.showDraftFindings(std::vector<lab::LintFinding>());
        QVERIFY(visibleLabelTexts(list).join(u' ').contains(QStringLiteral("Your changes fix these problems")));
        list.show(makeLintCheck(
            {.rules = {"one"}, .excludedRules = {}}, {makeFinding("one", "One."), makeFinding("one", "Two.", 0)}));
        list.showDraftFindings(std::vector{makeFinding(lab::LintFinding::unreadableRule, "Broken.")});
        QVERIFY(!visibleLabelTexts(list).join(u' ').contains(QStringLiteral("Your changes fix these problems")));
        list.showDraftFindings(std::nullopt);
        QCOMPARE(locations().size(), 2);
        list.show(makeLintCheck(filter, {}));
        QVERIFY(list.isHidden());
    }

    /// Plays the exercise "build-a-pair" with the mouse and the keyboard, as a student would.
    void buildsPairAndRunsTrial()
    {
        LabWindow lab;
        lab.open(QStringLiteral("build-a-pair"));
        Student student(lab.window());
        QVERIFY2(student.getsSolvedUpTo(QStringLiteral("build")), student.story());
        const auto hasFinding = [&](const char* text) {
            const auto findings = shownFindings(student);
            return std::ranges::any_of(
                findings, [&](const QString& message) { return message.contains(QLatin1String(text)); });
        };
        QVERIFY2(student.waitFor([&] { return hasFinding("differ in the label machine"); }), student.story());
        lab.pictures(QStringLiteral("trial-linter"));
        for (auto* locationButton :
            student.find<LintList>({})->findChildren<QToolButton*>(QStringLiteral("findingPlace"))) {
            if (locationButton->accessibleName() == u"prometheus-1, prometheus.yml, line 5") {
                locationButton->click();
                break;
            }
        }
        auto* editor = lab.page().inspector()->configurationPage()->editor();
        QVERIFY(student.waitFor(
            [&] { return editor->textCursor().block().text().contains(QStringLiteral("machine: a")); }));
        QVERIFY2(student.waitFor([&] { return !editor->findings().isEmpty(); }), "the editor says nothing");
        lab.pictures(QStringLiteral("trial-line"));
        auto cursor = editor->textCursor();
        cursor.movePosition(QTextCursor::EndOfBlock);
        editor->setTextCursor(cursor);
        editor->setFocus();
        QTest::keyClick(editor, Qt::Key_Backspace);
        QTest::keyClicks(editor, QStringLiteral("b"));
        QVERIFY2(student.waitFor([&] { return !hasFinding("differ in the label machine"); }), "it does not read along");
        QTest::keyClicks(editor, QStringLiteral(": c"));
        QVERIFY2(student.waitFor([&] { return hasFinding("prometheus-1 cannot load this file"); }), student.story());
        QVERIFY(
            !visibleLabelTexts(*student.find<LintList>({})).join(u' ').contains(QStringLiteral("Your changes fix")));
        lab.pictures(QStringLiteral("trial-broken"));
        for (int i = 0; i < 3; ++i)
            QTest::keyClick(editor, Qt::Key_Backspace);
        QVERIFY2(student.waitFor([&] { return !hasFinding("cannot load this file"); }), student.story());
        lab.pictures(QStringLiteral("trial-typed"));
        lab.window().resize(1024, 640);
        lab.pictures(QStringLiteral("trial-typed-small"));
        lab.window().resize(1440, 900);

        QVERIFY2(student.getsSolvedUpTo(QStringLiteral("trial")), student.story());
        auto* button = student.find<QPushButton>(QStringLiteral("play"));
        QVERIFY(button && button->text() == u"Start the drill");
        student.click(button);
        const auto passedRounds = [&] {
            const auto& rounds = student.snapshot()->guide.steps[3].rounds;
            return std::ranges::count(rounds, lab::ExerciseVerdict::Pass, &lab::RoundView::verdict);
        };
        QVERIFY2(student.hurryUntil([&] { return passedRounds() >= 2; }), student.story());
        lab.pictures(QStringLiteral("trial-rounds"));
        lab.window().resize(1024, 640);
        lab.pictures(QStringLiteral("trial-rounds-small"));
        QVERIFY2(student.hurriesTo(QStringLiteral("single")), student.story());
        lab.pictures(QStringLiteral("trial-done-small"));
        lab.window().resize(1440, 900);
        lab.pictures(QStringLiteral("trial-done"));
    }
};

HALAB_TEST(TrialTest, "trial")
#include "trial_test.moc"
