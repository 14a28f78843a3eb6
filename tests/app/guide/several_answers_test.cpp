// Tests guide questions with several correct choices: the check boxes, and the link from a choice to its line in a
// file.

#include "app/lab_window.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/file_editor.h"
#include "gui/kit/widgets/choice_button.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/question_box.h"
#include "support/registry.h"

#include <QDir>
#include <QFile>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QVBoxLayout>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

namespace {

constexpr auto labWithChoiceLocations = R"(halab: 2
id: located
title: Choices with locations
runtimes: [simulated]
timings: {classroom: {}}
topology:
  nodes:
    app: {kind: target}
    prometheus-1:
      kind: prometheus
      files: {/prometheus.yml: prometheus.yml}
      args: {config.file: /prometheus.yml}
ready:
  - {id: runs, title: Prometheus runs, node: {name: prometheus-1, state: running}, eventually: {within: 30s}}
steps:
  - id: lines
    title: Find the mistakes
    text: Choose the targets that do not answer.
    kind: diagnose
    solve: [{answer: {id: lines, value: node}}, {answer: {id: lines, value: db}}]
    checks:
      - id: lines
        title: The mistakes
        points: 100
        answer:
          id: lines
          ask: Which targets are mistakes?
          choices: {web: The web port, node: The node exporter, db: The database exporter}
          all_of: [node, db]
          wrong: {web: The app answers there.}
          places:
            web: {at: prometheus-1, file: /prometheus.yml, path: scrape_configs.0.static_configs.0.targets.0}
            node: {at: prometheus-1, file: /prometheus.yml, path: scrape_configs.0.static_configs.0.targets.1}
)";

constexpr auto configWithThreeTargets = R"(scrape_configs:
- job_name: app
  static_configs:
  - targets:
    - app:8080
    - app:9100
    - app:9187
)";

} // namespace

class SeveralAnswersTest : public QObject {
    Q_OBJECT

    /// Returns a single check with a multi-select question. `correctChoices` and `wrongChoices` are the student's
    /// choices so far. `feedback` is the message for the last wrong choice.
    static std::vector<lab::CheckView> makeChecks(
        std::vector<std::string> correctChoices, std::vector<std::string> wrongChoices, std::string feedback)
    {
        lab::GuideQuestionView question;
        question.id = "lines";
        question.prompt = "Which lines are wrong?";
        question.choices = {"one", "two", "three"};
        question.requiresAllCorrect = true;
        question.answer = !feedback.empty() ? wrongChoices.back()
            : !correctChoices.empty()       ? correctChoices.back()
                                            : std::string();
        question.correctChoices = std::move(correctChoices);
        question.wrongChoices = std::move(wrongChoices);
        question.feedback = std::move(feedback);
        question.choiceLocations["two"] = {.node = "prometheus-1", .file = "/etc/prometheus/rules.yml", .line = 5};
        lab::CheckView check;
        check.id = "c";
        check.text = "1 of 2 found.";
        check.questions = {std::move(question)};
        return {check};
    }

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }

    void ticksCanBeChangedUntilTheyAreGraded()
    {
        QuestionBox box(makeChecks({}, {}, {}));
        QSignalSpy answered(&box, &QuestionBox::answered);
        auto* one = box.findChild<ChoiceButton*>(QStringLiteral("choice:one"));
        auto* three = box.findChild<ChoiceButton*>(QStringLiteral("choice:three"));
        QVERIFY(one && three);
        one->click();
        one->click();
        QVERIFY(!one->isChecked());
        one->click();
        three->click();
        QVERIFY(one->isChecked() && three->isChecked());
        QCOMPARE(answered.size(), 0);
        box.findChild<QAbstractButton*>(QStringLiteral("answer"))->click();
        QCOMPARE(answered.value(0).value(1).toString(), QStringLiteral("one\nthree"));
        box.show(makeChecks({"one"}, {}, {}));
        auto* message = box.findChild<WrapLabel*>(QStringLiteral("told"));
        QCOMPARE(message->text(), QStringLiteral("1 of 2 found."));
        box.show(makeChecks({"one"}, {"three"}, "Not three."));
        QCOMPARE(box.findChildren<WrapLabel*>(QStringLiteral("told")).last()->text(), QStringLiteral("Not three."));
        QCOMPARE(one->accessibleDescription(), QStringLiteral("right"));
        QCOMPARE(three->accessibleDescription(), QStringLiteral("wrong"));
        one->click();
        QVERIFY(one->isChecked());
    }

    static void repliesToEachWrongTick()
    {
        QuestionBox box(makeChecks({}, {}, {}));
        auto checks = makeChecks({}, {"one", "three"}, "Not three.");
        checks.front().questions.front().earlierReplies = {{"one", true, "Not one."}};
        box.show(checks);
        QStringList replies;
        for (const auto* label : box.findChildren<WrapLabel*>(QStringLiteral("told")))
            replies << label->text();
        QVERIFY(replies.contains("Not one.") && replies.contains("Not three."));
    }

    void feedbackDoesNotMoveChoices()
    {
        QWidget page;
        auto* column = new QVBoxLayout(&page);
        auto checks = makeChecks({}, {}, {});
        checks.push_back(checks.front());
        checks.back().questions.front().id = "next";
        auto* box = new QuestionBox(checks, &page);
        column->addWidget(box);
        column->addStretch(1);
        page.resize(300, 700);
        page.show();
        const auto positionsAfter = [&](const std::vector<lab::CheckView>& answered) {
            box->show(answered);
            test::waitForStableLayout();
            QList<int> out;
            for (const auto* choice : box->findChildren<ChoiceButton*>())
                out << choice->y();
            return out;
        };
        const auto initial = positionsAfter(checks);
        QCOMPARE(positionsAfter(makeChecks({"two"}, {}, {})), initial);
        const auto afterMistake = positionsAfter(makeChecks({"two"}, {"one"}, "Not one."));
        QCOMPARE(afterMistake.first(), initial.first());
        QCOMPARE(positionsAfter(makeChecks({"two", "three"}, {"one"}, {})), afterMistake);
        QCOMPARE(positionsAfter(checks), initial);
    }

    /// A prediction is acknowledged with "Noted." and not marked right or wrong. That message must not move the next
    /// question, which the student is about to click.
    void predictionIsAcknowledgedWithoutVerdict()
    {
        auto checkViews = makeChecks({}, {}, {});
        checkViews.front().questions.front().requiresAllCorrect = false;
        checkViews.front().questions.front().choiceLocations.clear();
        auto& count = checkViews.emplace_back();
        count.id = "n";
        count.questions.push_back(
            {.id = "count", .prompt = "How many?", .choices = {}, .min = 0, .max = 5, .answer = {}});
        QuestionBox box(checkViews);
        box.setPrediction();
        box.resize(260, box.sizeHint().height());
        box.QWidget::show();
        const auto* number = box.findChild<QWidget*>(QStringLiteral("number:count"));
        QVERIFY(number && QTest::qWaitForWindowExposed(&box));
        const auto before = number->pos();
        const QSignalSpy scrolled(&box, &QuestionBox::told);
        box.findChild<ChoiceButton*>(QStringLiteral("choice:two"))->click();
        QCOMPARE(scrolled.value(0).value(0).value<QWidget*>(), number);
        checkViews.front().questions.front().answer = "two";
        checkViews.front().verdict = lab::ExerciseVerdict::Pass;
        checkViews.front().text = "Noted.";
        box.show(checkViews);
        test::waitForStableLayout();
        const auto* message = box.findChild<WrapLabel*>(QStringLiteral("told"));
        QVERIFY(message->isVisible() && message->text() == QStringLiteral("Noted."));
        QCOMPARE(number->pos(), before);
        QVERIFY(box.findChild<QWidget*>(QStringLiteral("answer"))->y() < number->geometry().bottom());
        QVERIFY(box.findChild<ChoiceButton*>(QStringLiteral("choice:two"))->accessibleDescription().isEmpty());
    }

    void choiceOpensItsLineInEditor()
    {
        const QTemporaryDir labs;
        QVERIFY(QDir(labs.path()).mkdir(QStringLiteral("located")));
        for (const auto& [name, text] : {std::pair{"located/lab.yaml", labWithChoiceLocations},
                 std::pair{"located/prometheus.yml", configWithThreeTargets}}) {
            QFile file(labs.filePath(QString::fromLatin1(name)));
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) > 0);
        }
        LabWindow lab({1440, 900}, labs.path());
        lab.open(QStringLiteral("located"));
        Student student(lab.window());
        QVERIFY2(student.reaches(QStringLiteral("lines")), student.story());
        QToolButton* locationButton = nullptr;
        QVERIFY(student.waitFor([&] {
            for (auto* button : lab.window().findChildren<QToolButton*>(QStringLiteral("place")))
                locationButton = button->accessibleName().endsWith(QStringLiteral("prometheus.yml, line 6"))
                    ? button
                    : locationButton;
            return locationButton != nullptr;
        }));
        locationButton->click();
        auto* page = lab.page().inspector()->configurationPage();
        QVERIFY(student.waitFor(
            [&] { return page->editor()->textCursor().selectedText().contains(QStringLiteral("app:9100")); }));
        QCOMPARE(lab.page().inspector()->node(), QStringLiteral("prometheus-1"));
        lab.pictures(QStringLiteral("several-answers"));

        for (const char* name : {"choice:node", "choice:db", "choice:web", "answer"})
            student.click(student.find(name));
        QVERIFY(student.waitFor([&] { return student.find<ChoiceButton>("choice:web")->isGraded(); }));
        QVERIFY(!student.snapshot()->guide.finished);
        student.click(student.find("answer"));
        QVERIFY(student.waitFor([&] { return student.snapshot()->guide.finished; }));
        QCOMPARE(student.snapshot()->guide.score, 75);
    }
};

HALAB_TEST(SeveralAnswersTest, "several_answers")
#include "several_answers_test.moc"
