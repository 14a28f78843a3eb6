// Tests guide questions with several correct choices: the check boxes, and the link from a choice to its line in a
// file.

#include "app/lab_window.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/file_editor.h"
#include "gui/kit/widgets/choice_button.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/question_box.h"
#include "support/registry.h"

#include <QSignalSpy>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class SeveralAnswersTest : public QObject {
    Q_OBJECT

    /// Returns one check with a multi-select question, given the choices made so far and the feedback on the last wrong
    /// one.
    static std::vector<lab::CheckView> checks(
        std::vector<std::string> found, std::vector<std::string> missed, std::string told)
    {
        lab::QuestionView question;
        question.id = "lines";
        question.ask = "Which lines are wrong?";
        question.choices = {"one", "two", "three"};
        question.wantsAll = true;
        question.answer = !told.empty() ? missed.back() : !found.empty() ? found.back() : std::string();
        question.found = std::move(found);
        question.missed = std::move(missed);
        question.told = std::move(told);
        question.places["two"] = {.node = "prometheus-1", .file = "/etc/prometheus/rules.yml", .line = 5};
        lab::CheckView check;
        check.id = "c";
        check.text = "1 of 2 found.";
        check.questions = {std::move(question)};
        return {check};
    }

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }

    void whatWasMarkedStays()
    {
        QuestionBox box(checks({}, {}, {}));
        QSignalSpy answered(&box, &QuestionBox::answered);
        auto* one = box.findChild<ChoiceButton*>(QStringLiteral("choice:one"));
        auto* three = box.findChild<ChoiceButton*>(QStringLiteral("choice:three"));
        QVERIFY(one && three);
        one->click();
        three->click();
        QVERIFY(one->isChecked() && three->isChecked());
        QCOMPARE(answered.size(), 2);
        box.show(checks({"one"}, {}, {}));
        auto* message = box.findChild<WrapLabel*>(QStringLiteral("told"));
        QCOMPARE(message->text(), QStringLiteral("1 of 2 found."));
        box.show(checks({"one"}, {"three"}, "Not three."));
        QCOMPARE(message->text(), QStringLiteral("Not three."));
        QCOMPARE(one->accessibleDescription(), QStringLiteral("right"));
        QCOMPARE(three->accessibleDescription(), QStringLiteral("wrong"));
        one->click();
        QVERIFY(one->isChecked());
    }

    /// The next question must not move, because the student is about to click it.
    void aPredictionIsOnlyNoted()
    {
        auto asked = checks({}, {}, {});
        asked.front().questions.front().wantsAll = false;
        asked.front().questions.front().places.clear();
        auto& count = asked.emplace_back();
        count.id = "n";
        count.questions.push_back({.id = "count", .ask = "How many?", .choices = {}, .min = 0, .max = 5, .answer = {}});
        QuestionBox box(asked);
        box.setPrediction();
        box.resize(260, box.sizeHint().height());
        box.QWidget::show();
        const auto* number = box.findChild<QWidget*>(QStringLiteral("number:count"));
        QVERIFY(number && QTest::qWaitForWindowExposed(&box));
        const auto before = number->pos();
        asked.front().questions.front().answer = "two";
        asked.front().verdict = lab::Verdict::Pass;
        asked.front().text = "Noted.";
        box.show(asked);
        test::comeToRest();
        const auto* message = box.findChild<WrapLabel*>(QStringLiteral("told"));
        QVERIFY(message->isVisible() && message->text() == QStringLiteral("Noted."));
        QCOMPARE(number->pos(), before);
        QVERIFY(box.findChild<ChoiceButton*>(QStringLiteral("choice:two"))->accessibleDescription().isEmpty());
    }

    void aChoiceShowsItsLine()
    {
        LabWindow lab;
        lab.open(QStringLiteral("four-mistakes"));
        Student student(lab.window());
        QVERIFY2(student.getsSolvedUpTo(QStringLiteral("lines")), student.story());
        QToolButton* place = nullptr;
        QVERIFY(student.waitFor([&] {
            for (auto* one : lab.window().findChildren<QToolButton*>(QStringLiteral("place")))
                place = one->accessibleName().endsWith(QStringLiteral("prometheus.yml, line 24")) ? one : place;
            return place != nullptr;
        }));
        place->click();
        auto* page = lab.page().inspector()->configuration();
        QVERIFY(student.waitFor(
            [&] { return page->editor()->textCursor().selectedText().contains(QStringLiteral("app:9100")); }));
        QCOMPARE(lab.page().inspector()->node(), QStringLiteral("prometheus-1"));
        lab.pictures(QStringLiteral("several-answers"));
    }
};

HALAB_TEST(SeveralAnswersTest, "several_answers")
#include "several_answers_test.moc"
