// Tests the accessibility tree that the web build exposes to screen readers: how widgets become ARIA elements, and how
// actions on elements reach the widgets.

#include "app/lab_window.h"
#include "gui/kit/widgets/button_accessible.h"
#include "gui/kit/widgets/combo_box.h"
#include "gui/kit/widgets/number_field.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/learn/guide/question_box.h"
#include "gui/views/accessibility/announcer.h"
#include "gui/views/accessibility/page_actions.h"
#include "gui/views/accessibility/page_news.h"
#include "support/registry.h"

#include <QDialog>
#include <QFormLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableWidget>

using namespace halab;
using namespace halab::app;

namespace page_tree_test {

using Elements = std::vector<PageElement>;
/// Adds the widgets of one test case to a window.
using Maker = std::function<void(QWidget&)>;

/// Formats the elements as a comma-separated list of `role 'name' (children)`.
QString written(const Elements& elements)
{
    QStringList out;
    for (const auto& one : elements)
        out << one.role + (one.name.isEmpty() ? QString() : " '" + one.name + "'") +
                (one.children.empty() ? QString() : " (" + written(one.children) + ")");
    return out.join(", ");
}

Elements flat(const Elements& elements)
{
    Elements all;
    for (const auto& one : elements) {
        all.push_back(one);
        std::ranges::move(flat(one.children), std::back_inserter(all));
    }
    return all;
}

/// Returns the first element with `role` whose name starts with `name`, or an element with an empty ID if there is
/// none.
PageElement element(const QString& role, const QString& name = {})
{
    for (const auto& one : flat(readPageTree().windows))
        if (one.role == role && one.name.startsWith(name))
            return one;
    return {};
}

template <class Widget> Widget* add(QWidget& parent, Widget* widget, const QString& name = {})
{
    if (!parent.layout())
        parent.setLayout(new QVBoxLayout);
    parent.layout()->addWidget(widget);
    widget->setAccessibleName(name);
    return widget;
}

void showActive(QWidget& window)
{
    window.show();
    window.activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&window, test::patience));
}

Maker question(bool wantsAll)
{
    return [wantsAll](QWidget& window) {
        lab::QuestionView asked;
        asked.ask = "Who sends?";
        asked.choices = {"one", "both"};
        asked.wantsAll = wantsAll;
        lab::CheckView check;
        check.questions = {asked};
        add(window, new QuestionBox({check}, nullptr));
    };
}

/// Verifies that every control is in the tree with a name, that IDs are unique, and that the focused element exists.
void verifyWhole()
{
    static const QStringList mayBeUnnamed{
        "list", "listitem", "tablist", "menubar", "menu", "row", "gridcell", "columnheader"};
    const auto tree = readPageTree();
    QSet<QString> ids;
    for (const auto& one : flat(tree.windows)) {
        QVERIFY2(!one.name.isEmpty() || mayBeUnnamed.contains(one.role),
            qPrintable(one.role + " in " + written(tree.windows)));
        QVERIFY2(!ids.contains(one.id), qPrintable(one.id));
        ids << one.id;
    }
    QVERIFY(ids.contains(tree.focus));
    // No focusable control may be omitted because it lacks a name.
    for (auto* widget : QApplication::allWidgets()) {
        const bool isControl = qobject_cast<QAbstractButton*>(widget) || qobject_cast<QComboBox*>(widget) ||
            qobject_cast<QAbstractSlider*>(widget);
        if (isControl && widget->isVisible() && widget->focusPolicy() != Qt::NoFocus && isInFront(*widget->window()))
            QVERIFY2(
                ids.contains(QString::number(QAccessible::uniqueId(QAccessible::queryAccessibleInterface(widget)))),
                qPrintable(widget->metaObject()->className() + (' ' + widget->objectName())));
    }
}

} // namespace page_tree_test

class PageTreeTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        test::LabWindow::useOwnSettings();
        installButtonAccessible();
    }

    void widgetsBecomeElements_data()
    {
        using namespace page_tree_test;
        QTest::addColumn<Maker>("make");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char* name, const Maker& make, const char* expected) {
            QTest::newRow(name) << make << QString(expected);
        };
        row(
            "hidden, empty and unnamed things are none",
            [](QWidget& window) {
                add(window, new QLabel("later"))->hide();
                add(window, new QLabel);
                add(*add(window, new QWidget), new QLabel("now"));
            },
            "paragraph 'now'");
        row(
            "the order is that of the layout",
            [](QWidget& window) {
                auto* grid = new QGridLayout(&window);
                grid->addWidget(new QLabel("c"), 1, 0);
                grid->addWidget(new QLabel("b"), 0, 1);
                grid->addWidget(new QLabel("a"), 0, 0);
            },
            "paragraph 'a', paragraph 'b', paragraph 'c'");
        row(
            "a pane with a heading",
            [](QWidget& window) {
                add(*add(window, new QWidget, "Guide"), new QLabel("Stop it"))
                    ->setFont(Theme::font(1.2, QFont::DemiBold));
            },
            "region 'Guide' (heading 'Stop it')");
        row(
            "a label is said once",
            [](QWidget& window) { (new QFormLayout(&window))->addRow("&Comment", new QLineEdit); },
            "textbox 'Comment'");
        row(
            "a summary stands for its parts",
            [](QWidget& window) {
                auto* check = add(window, new QWidget, "It arrives, passed, 2 s");
                for (const char* text : {"It arrives", "2 s", "It came twice."})
                    add(*check, new QLabel(text));
            },
            "paragraph 'It arrives, passed, 2 s', paragraph 'It came twice.'");
        row(
            "a clock", [](QWidget& window) { add(window, new QLabel("00:07"), "Time")->setTextFormat(Qt::PlainText); },
            "paragraph 'Time: 00:07'");
        row("one answer", question(false), "radiogroup 'Who sends?' (radio 'one', radio 'both')");
        row("several answers", question(true), "region 'Who sends?' (checkbox 'one', checkbox 'both')");
        row(
            "a number", [](QWidget& window) { add(window, new NumberField, "How many?"); },
            "spinbutton 'How many?', button 'One less', button 'One more'");
        row(
            "a choice",
            [](QWidget& window) {
                add(window, new ComboBox, "Speed")->addItems({"slow", "fast"});
            },
            "combobox 'Speed' (none 'slow')");
        row(
            "tabs",
            [](QWidget& window) {
                add(window, new TabStrip(nullptr, TabStrip::Look::Segments), "Parts")
                    ->setTabs({{"a", "Alerts"}, {"s", "Sent"}});
            },
            "tablist 'Parts' (tab 'Alerts', tab 'Sent')");
        row(
            "a table",
            [](QWidget& window) {
                auto* table = add(window, new QTableWidget(1, 1), "Events");
                table->setHorizontalHeaderLabels({"Node"});
                table->setItem(0, 0, new QTableWidgetItem("<b>x</b>"));
                table->verticalHeader()->hide();
            },
            "grid 'Events' (row (columnheader 'Node'), row (gridcell '<b>x</b>'))");
    }
    void widgetsBecomeElements()
    {
        QFETCH(page_tree_test::Maker, make);
        QFETCH(QString, expected);
        QWidget window;
        make(window);
        window.show();
        QCOMPARE(page_tree_test::written(readPageTree().windows), "main (" + expected + ")");
    }

    void aLongTableGivesTheRowsThatAreSeen()
    {
        using namespace page_tree_test;
        QWidget window;
        auto* table = add(window, new QTableWidget(1000, 1), "Events");
        table->setItem(500, 0, new QTableWidgetItem("middle"));
        showActive(window);
        table->scrollToItem(table->item(500, 0));
        QCOMPARE(int(element("grid").children.size()), PageTree::rowsMax + 1);
        QCOMPARE(element("grid").aria["rowcount"], "1001");
        const QSignalSpy clicks(table, &QTableWidget::cellClicked);
        pressElement(element("gridcell", "middle").id);
        QCOMPARE(clicks.value(0).value(0), 500);
        QCOMPARE(readPageTree().focus, element("gridcell", "middle").id);
    }

    void whatCannotBeUsedIsNotPressed()
    {
        using namespace page_tree_test;
        QWidget window;
        auto* button = add(window, new QPushButton("Stop"));
        const QSignalSpy clicks(button, &QPushButton::clicked);
        showActive(window);
        const auto id = element("button").id;
        pressElement(id);
        QCOMPARE(clicks.size(), 1);
        QDialog dialog(&window);
        dialog.setWindowTitle("Sure?");
        dialog.open();
        QCOMPARE(written(readPageTree().windows), "dialog 'Sure?'");
        pressElement(id);
        dialog.close();
        button->hide();
        pressElement(id);
        delete button;
        for (const auto& other : {id, QString(), QString("x:y:z"), QString("1+group")})
            pressElement(other);
        QCOMPARE(clicks.size(), 1);
    }

    void menusAndChoicesAreUsedAndClose()
    {
        using namespace page_tree_test;
        QWidget window;
        auto* box = add(window, new ComboBox, "Speed");
        box->addItems({"slow", "fast"});
        showActive(window);
        pressElement(element("combobox").id);
        pressElement(element("option", "fast").id);
        QCOMPARE(box->currentText(), "fast");
        QMenu menu(&window);
        menu.addAction("&Kill")->setEnabled(false);
        const QSignalSpy chosen(menu.addMenu("More")->addAction("Cut && &heal"), &QAction::triggered);
        menu.popup(window.mapToGlobal(QPoint()));
        pressElement(element("menuitem", "Kill").id);
        pressElement(element("menuitem", "More").id);
        pressElement(element("menuitem", "Cut & heal").id);
        QCOMPARE(chosen.size(), 1);
        QVERIFY(!QApplication::activePopupWidget());
    }

    void whatIsWrittenIsTyped_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::addColumn<int>("caret");
        QTest::newRow("into nothing") << ""
                                      << "a" << 1;
        QTest::newRow("among its like") << "aaa"
                                        << "aaaa" << 2;
        QTest::newRow("taken out") << "abc"
                                   << "ac" << 1;
        QTest::newRow("all taken out") << "abc"
                                       << "" << 0;
        QTest::newRow("all replaced") << "student"
                                      << "<b>Zoë" << 6;
        QTest::newRow("half a pair is the same") << "a😀b"
                                                 << "a😁b" << 3;
    }
    void whatIsWrittenIsTyped()
    {
        using namespace page_tree_test;
        QFETCH(QString, before);
        QFETCH(QString, after);
        QFETCH(int, caret);
        QWidget window;
        add(window, new QLineEdit(before), "Line");
        add(window, new QPlainTextEdit(before), "File")->moveCursor(QTextCursor::End);
        add(window, new QPlainTextEdit(before), "Log")->setReadOnly(true);
        showActive(window);
        for (const char* name : {"Line", "File", "Log"})
            writeInElement(element("textbox", name).id, after, caret);
        for (const char* name : {"Line", "File"}) {
            QCOMPARE(element("textbox", name).field->text, after);
            QCOMPARE(element("textbox", name).field->caret, caret);
        }
        QCOMPARE(element("textbox", "Log").field->text, before);
    }

    void aNumberIsWritten()
    {
        using namespace page_tree_test;
        QWidget window;
        auto* number = add(window, new NumberField, "How many?");
        showActive(window);
        writeInElement(element("spinbutton").id, "12", 2);
        QCOMPARE(number->value(), 12);
        QCOMPARE(element("spinbutton").aria["valuenow"], "12");
    }

    void onlyNewsAreSentAndTheGuideIsNotDrowned()
    {
        using namespace page_tree_test;
        QWidget window;
        auto* label = add(window, new QLabel("one"));
        auto* announcer = new Announcer(&window);
        showActive(window);
        PageNews news;
        QVERIFY(news.take(false).contains("windows"));
        QVERIFY(news.take(true).isEmpty());
        label->setText("two");
        QVERIFY(test::waitFor([&] { return news.take(false).contains("windows"); }));

        for (const char* event : {"a", "b", "c", "d", "e"})
            announcer->say(event);
        auto snapshot = std::make_shared<lab::Snapshot>();
        snapshot->guide.waitingFor = "noon";
        announcer->showSnapshot(snapshot);
        QVERIFY(test::waitFor([&] { return !announcer->last().isEmpty(); }));
        QCOMPARE(announcer->last(), "a. b. c. Waiting until: noon. And 2 more.");
    }

    void everyControlOfAnExerciseHasAName()
    {
        using namespace page_tree_test;
        test::LabWindow lab;
        test::Student student(lab.window());
        verifyWhole();
        lab.open("lose-one-prometheus");
        for (const char* node : {"prometheus-1", "alertmanager-1", "webhook"}) {
            pressElement(element("button", node).id);
            const auto tabs = lab.window().findChildren<QAbstractButton*>(QRegularExpression("^tab:"));
            for (const auto& tab : QList<QPointer<QAbstractButton>>(tabs.begin(), tabs.end())) {
                if (!tab || !tab->parentWidget()->isVisible())
                    continue;
                tab->click();
                QVERIFY(student.hearsFromLab());
                verifyWhole();
            }
        }
        pressElement(element("button", "alertmanager-1 to alertmanager-2: healthy").id);
        QVERIFY2(!element("menuitem", "Cut").id.isEmpty(), qPrintable(written(readPageTree().windows)));
        verifyWhole();
    }
};

HALAB_TEST(PageTreeTest, "page_tree")
#include "page_tree_test.moc"
