// Tests behaviour common to the window's controls: Enter, number input by mouse, confirmation before data loss, and
// copying rows.

#include "app/guide/script_player.h"
#include "app/lab_window.h"
#include "gui/kit/widgets/choice_button.h"
#include "gui/kit/widgets/controls/combo_box.h"
#include "gui/kit/widgets/controls/number_field.h"
#include "gui/kit/widgets/controls/stepper.h"
#include "gui/kit/widgets/finding_card.h"
#include "gui/views/events/events_panel.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "support/registry.h"

#include <QAbstractItemView>
#include <QButtonGroup>
#include <QClipboard>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableView>
#include <QToolButton>
#include <QVBoxLayout>
#include <QWheelEvent>

#include <array>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class ControlsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void init() { QSettings().clear(); }

    void enterPressesAButton()
    {
        LabWindow lab;
        Student student(lab.window());
        QVERIFY(student.tabToName(QStringLiteral("lab:why-two")));
        student.key(Qt::Key_Down);
        student.key(Qt::Key_Return);
        QVERIFY(lab.window().isInLab());
        QVERIFY2(student.reaches(QStringLiteral("create")), student.story());
        QVERIFY(student.tabToName(QStringLiteral("collapsePane")));
        student.key(Qt::Key_Enter);
        QVERIFY(lab.page().bottomPane()->isCollapsed());
    }

    void noChoiceLooksChosenAfterClickOnNextStep()
    {
        test::ScriptPlayer player;
        for (const char* line : {"open ghost", "number 2", "click Next step", "click Play the alert", "wait 25",
                 "until who", "click Next step"})
            QVERIFY2(!player.play(QString::fromLatin1(line)).contains(u"!!"), line);
        QVERIFY(QApplication::focusWidget() && !qobject_cast<ChoiceButton*>(QApplication::focusWidget()));
    }

    void arrowKeysMoveFocusWithoutChoosing()
    {
        QWidget window;
        QVBoxLayout column(&window);
        QButtonGroup group;
        std::array<ChoiceButton, 3> buttons{ChoiceButton("one"), ChoiceButton("two"), ChoiceButton("three")};
        for (auto& button : buttons) {
            column.addWidget(&button);
            group.addButton(&button);
        }
        window.show();
        window.activateWindow();
        buttons[0].setFocus();
        QTest::mouseClick(buttons.data(), Qt::LeftButton);
        for (const auto& [key, index] :
            {std::pair{Qt::Key_Down, 1U}, {Qt::Key_Right, 2U}, {Qt::Key_Down, 2U}, {Qt::Key_Up, 1U}}) {
            QTest::keyClick(window.focusWidget(), key);
            QCOMPARE(window.focusWidget(), &buttons[index]);
            QVERIFY(buttons[0].isChecked());
        }
    }

    /// Changes a Stepper's value with its two buttons, the Up key, the + and − keys, and digit keys. The value must
    /// stay within its range.
    void stepperRespondsToMouseAndKeys()
    {
        QWidget window;
        Stepper stepper(&window);
        stepper.setRange(1, 9);
        stepper.setValue(2);
        stepper.resize(stepper.sizeHint());
        window.show();
        auto* more = stepper.findChild<QToolButton*>(QStringLiteral("more"));
        auto* less = stepper.findChild<QToolButton*>(QStringLiteral("less"));
        QTest::mouseClick(more, Qt::LeftButton);
        QCOMPARE(stepper.value(), 3);
        QTest::mouseClick(less, Qt::LeftButton);
        QTest::mouseClick(less, Qt::LeftButton);
        QCOMPARE(stepper.value(), 1);
        QVERIFY(!less->isEnabled());
        for (const auto& [key, value] : {std::pair{Qt::Key_Plus, 2}, {Qt::Key_Up, 3}, {Qt::Key_Minus, 2},
                 {Qt::Key_7, 7}, {Qt::Key_0, 7}, {Qt::Key_9, 9}, {Qt::Key_Up, 9}}) {
            QTest::keyClick(&stepper, key);
            QCOMPARE(stepper.value(), value);
        }
        QVERIFY(!more->isEnabled());
    }

    /// The card names its severity, expands by click or key, and has a repair button only if a repair exists.
    void findingCardExpandsAndOffersRepair()
    {
        lint::CheckFinding finding{.rule = "alertmanager-not-told",
            .severity = lint::Severity::Error,
            .location = {.file = "conf/prometheus.yml", .line = 9, .column = 5},
            .message = "prometheus-1 sends no alerts to alertmanager-2. If the other Alertmanagers fail, "
                       "alertmanager-2 cannot notify anyone.",
            .fix = "List every Alertmanager below alerting in every prometheus.yml.",
            .repair = edit::TextEdit{.location = {.file = "conf/prometheus.yml", .line = 10, .column = 1},
                .before = "",
                .after = "- alertmanager-2:9093\n"}};
        QWidget window;
        auto* column = new QVBoxLayout(&window);
        auto* card = new FindingCard(finding);
        card->setListPosition(1, 4);
        card->setExcerpt(QStringLiteral("8  - targets:\n9    - alertmanager-1:9093"));
        column->addWidget(card);
        finding.repair.reset();
        finding.severity = lint::Severity::Hint;
        auto* hint = new FindingCard(finding);
        column->addWidget(hint);
        column->addWidget(new FindingCard(finding, FindingCard::Style::Inline));
        column->addStretch(1);
        window.resize(300, 620);
        window.show();
        QVERIFY2(card->header()->accessibleName().startsWith(QStringLiteral("error, conf/prometheus.yml, line 9: ")),
            qPrintable(card->header()->accessibleName()));
        QVERIFY(card->header()->accessibleName().endsWith(QStringLiteral("1 of 4, collapsed")));
        QVERIFY(!card->repairButton()->isVisible());
        QTest::mouseClick(card->header(), Qt::LeftButton);
        QVERIFY(card->isExpanded() && card->repairButton()->isVisible());
        QVERIFY(!hint->repairButton());
        QTest::keyClick(hint->header(), Qt::Key_Space);
        QVERIFY(hint->isExpanded());
        const QSignalSpy repairSpy(card, &FindingCard::repairRequested);
        QTest::mouseClick(card->repairButton(), Qt::LeftButton);
        QCOMPARE(repairSpy.count(), 1);
        test::saveScreenshot(window, QStringLiteral("finding-cards"));
        card->setRepaired(true);
        QVERIFY(!card->repairButton()->isVisible());
        QVERIFY(card->header()->accessibleName().startsWith(QStringLiteral("fixed")));
    }

    void numberFieldStepsByMouse()
    {
        QWidget window;
        NumberField field(&window);
        field.setRange(0, 3);
        field.resize(field.sizeHint());
        window.show();
        const QSignalSpy entered(&field, &NumberField::submitted);
        auto* more = field.findChild<QToolButton*>(QStringLiteral("more"));
        auto* less = field.findChild<QToolButton*>(QStringLiteral("less"));
        QVERIFY(!less->isEnabled());
        for (int i = 0; i < 3; ++i)
            QTest::mouseClick(more, Qt::LeftButton);
        QCOMPARE(field.value(), 3.0);
        QVERIFY(!more->isEnabled());
        QTest::mouseClick(less, Qt::LeftButton);
        QCOMPARE(field.value(), 2.0);
        QCOMPARE(entered.size(), 0);
        QTest::keyClick(&field, Qt::Key_Return);
        QCOMPARE(entered.size(), 1);
        test::saveScreenshot(field, QStringLiteral("number-field"));
    }

    /// Scrolling the page must not change an input under the pointer, even if it has the focus.
    void inputsIgnoreMouseWheel()
    {
        QWidget window;
        auto* column = new QVBoxLayout(&window);
        auto* number = new NumberField(&window);
        auto* stepper = new Stepper(&window);
        auto* choice = new ComboBox(&window);
        choice->addItems({QStringLiteral("a"), QStringLiteral("b")});
        for (QWidget* input : std::initializer_list<QWidget*>{number, stepper, choice})
            column->addWidget(input);
        number->setValue(3);
        window.show();
        QVERIFY(QTest::qWaitForWindowActive(&window));
        const auto acceptsWheel = [](QWidget* input) {
            const QPointF middle = input->rect().center();
            QWheelEvent down(
                middle, input->mapToGlobal(middle), {}, {0, -120}, Qt::NoButton, {}, Qt::NoScrollPhase, false);
            QApplication::sendEvent(input, &down);
            return down.isAccepted();
        };
        for (QWidget* input : std::initializer_list<QWidget*>{number, stepper, choice}) {
            QCOMPARE(input->focusPolicy(), Qt::StrongFocus);
            QVERIFY(!acceptsWheel(input));
            input->setFocus(Qt::MouseFocusReason); // as if the user had typed and then scrolled on
            QVERIFY(!acceptsWheel(input));
        }
        QCOMPARE(number->value(), 3.0);
    }

    void popUpListsShowTheirLastEntry()
    {
        LabWindow lab;
        lab.window().openLab(QStringLiteral("silence-sync"), QStringLiteral("classroom"));
        auto* presets = lab.page().events()->presets();
        presets->showPopup();
        auto* view = presets->view();
        const auto last = view->visualRect(view->model()->index(presets->count() - 1, 0));
        test::saveScreenshot(*view->window(), QStringLiteral("pop-up-list"));
        QVERIFY2(view->viewport()->rect().contains(last), "the last entry is cut");
        presets->hidePopup();
    }

    /// A combo box opens its list below the button. If the selected entry were placed over the button, the first
    /// entries would be cut off at the top of the screen.
    void popUpListsOpenBelowTheirButton()
    {
        ComboBox choice;
        for (int i = 0; i < 6; ++i)
            choice.addItem(QString::number(i));
        choice.setCurrentIndex(5);
        choice.move(0, 0);
        choice.show();
        QVERIFY(QTest::qWaitForWindowExposed(&choice));
        choice.showPopup();
        const auto* view = choice.view();
        QVERIFY(view->window()->y() >= choice.mapToGlobal(QPoint(0, choice.height() - 1)).y());
        QVERIFY(view->viewport()->rect().contains(view->visualRect(view->model()->index(0, 0))));
        choice.hidePopup();
    }

    void reportsMistypedFilter()
    {
        LabWindow lab;
        lab.open(QStringLiteral("silence-sync"));
        Student student(lab.window());
        QVERIFY2(student.reaches(QStringLiteral("create")), student.story());
        student.key(Qt::Key_F, Qt::ControlModifier);
        student.type(QStringLiteral("knd:alert"));
        auto* note = student.find<QLabel>(QStringLiteral("filterNote"));
        QVERIFY(note && note->text().contains(QStringLiteral("knd:")));
        lab.pictures(QStringLiteral("filter-mistyped"));
        student.key(Qt::Key_A, Qt::ControlModifier);
        student.type(QStringLiteral("lemon"));
        QVERIFY(note->isVisible() && !note->text().contains(QStringLiteral("knd:")));
        student.key(Qt::Key_A, Qt::ControlModifier);
        student.key(Qt::Key_Delete);
        QVERIFY(!note->isVisible());
    }

    void copiesAllColumnsOfSelectedRows()
    {
        LabWindow lab;
        lab.open(QStringLiteral("silence-sync"));
        Student student(lab.window());
        QVERIFY2(student.reaches(QStringLiteral("create")), student.story());
        lab.page().showPage(QStringLiteral("events"));
        auto* table = lab.page().events()->table();
        table->setFocus();
        table->selectRow(0);
        student.key(Qt::Key_Down, Qt::ShiftModifier);
        student.key(Qt::Key_C, Qt::ControlModifier);
        const auto lines = QGuiApplication::clipboard()->text().split(u'\n');
        QCOMPARE(lines.size(), 2);
        QCOMPARE(lines.front().split(u'\t').size(), 4);
        QVERIFY2(lines.front().startsWith(QStringLiteral("00:")), qPrintable(lines.front()));
    }

    /// Ctrl+R asks for confirmation before restarting the exercise, because a single key press must not discard points.
    void startingOverNeedsConfirmation()
    {
        LabWindow lab;
        lab.open(QStringLiteral("lose-one-prometheus"));
        Student student(lab.window());
        QVERIFY2(student.reaches(QStringLiteral("predict")), student.story());
        auto* number = student.find<QWidget>(QStringLiteral("number:notifications"));
        QVERIFY(number);
        student.click(student.find(QStringLiteral("answer")));
        QVERIFY2(student.waitFor([&] { return student.snapshot()->guide.score > 0; }), student.story());
        const QSignalSpy opened(&lab.window().controller(), &LabController::opened);
        student.key(Qt::Key_R, Qt::ControlModifier);
        auto* question = student.find<QMessageBox>(QStringLiteral("question"));
        QVERIFY(question);
        test::saveScreenshot(*question, QStringLiteral("start-over-question"));
        QTest::keyClick(question, Qt::Key_Return); // "Not now" has the initial focus
        QVERIFY(student.waitFor([&] { return student.find<QMessageBox>(QStringLiteral("question")) == nullptr; }));
        student.rest();
        QVERIFY(opened.isEmpty() && student.snapshot() && student.snapshot()->guide.score > 0);
        student.key(Qt::Key_R, Qt::ControlModifier);
        student.click(student.find(QStringLiteral("yes")));
        QVERIFY2(student.waitFor([&] { return !opened.isEmpty() && student.snapshot(); }), student.story());
        QCOMPARE(student.snapshot()->guide.score, 0);
    }
};

HALAB_TEST(ControlsTest, "controls")
#include "controls_test.moc"
