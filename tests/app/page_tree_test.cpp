// Tests the accessibility tree that the web build exposes to screen readers: how widgets become ARIA elements, and how
// actions on elements reach the widgets.

#include "app/lab_window.h"
#include "gui/kit/widgets/accessibility/button_accessible.h"
#include "gui/kit/widgets/controls/combo_box.h"
#include "gui/kit/widgets/controls/number_field.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/learn/guide/question_box.h"
#include "gui/views/accessibility/announcer.h"
#include "gui/views/accessibility/page_actions.h"
#include "gui/views/accessibility/screen_reader_bridge.h"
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
using WidgetBuilder = std::function<void(QWidget&)>;

/// Formats the elements as a comma-separated list of `role 'name' (children)`.
QString formatElements(const Elements& elements)
{
    QStringList out;
    for (const auto& item : elements)
        out << item.role + (item.name.isEmpty() ? QString() : " '" + item.name + "'") +
                (item.children.empty() ? QString() : " (" + formatElements(item.children) + ")");
    return out.join(", ");
}

Elements flattenElements(const Elements& elements)
{
    Elements flattened;
    for (const auto& item : elements) {
        flattened.push_back(item);
        std::ranges::move(flattenElements(item.children), std::back_inserter(flattened));
    }
    return flattened;
}

/// Returns the first element with `role` whose name starts with `name`, or an element with an empty ID if there is
/// none.
PageElement findElement(const QString& role, const QString& name = {})
{
    for (const auto& item : flattenElements(readPageTree().windows))
        if (item.role == role && item.name.startsWith(name))
            return item;
    return {};
}

template <class Widget> Widget* addToLayout(QWidget& parent, Widget* widget, const QString& name = {})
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
    QVERIFY(QTest::qWaitForWindowActive(&window, test::waitTimeoutMs));
}

WidgetBuilder questionBuilder(bool isMultiSelect)
{
    return [isMultiSelect](QWidget& window) {
        lab::GuideQuestionView questionView;
        questionView.prompt = "Who sends?";
        questionView.choices = {"one", "both"};
        questionView.requiresAllCorrect = isMultiSelect;
        lab::CheckView check;
        check.questions = {questionView};
        addToLayout(window, new QuestionBox({check}, nullptr));
    };
}

/// Verifies the accessibility tree of the open windows. Every focusable button, combo box and slider must be present.
/// Elements need unique IDs and, except for structural roles such as rows, a name. The focused element must exist.
void verifyTreeIsComplete()
{
    static const QStringList mayBeUnnamed{
        "list", "listitem", "tablist", "menubar", "menu", "row", "gridcell", "columnheader"};
    const auto tree = readPageTree();
    QSet<QString> ids;
    for (const auto& item : flattenElements(tree.windows)) {
        QVERIFY2(!item.name.isEmpty() || mayBeUnnamed.contains(item.role),
            qPrintable(item.role + " in " + formatElements(tree.windows)));
        QVERIFY2(!ids.contains(item.id), qPrintable(item.id));
        ids << item.id;
    }
    QVERIFY(ids.contains(tree.focusedId));
    // Catches controls that the tree has omitted for lack of a name.
    for (auto* widget : QApplication::allWidgets()) {
        const bool isControl = qobject_cast<QAbstractButton*>(widget) || qobject_cast<QComboBox*>(widget) ||
            qobject_cast<QAbstractSlider*>(widget);
        if (isControl && widget->isVisible() && widget->focusPolicy() != Qt::NoFocus && acceptsInput(*widget->window()))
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
        QTest::addColumn<WidgetBuilder>("createWidgets");
        QTest::addColumn<QString>("expected");
        const auto addRow = [](const char* name, const WidgetBuilder& make, const char* expected) {
            QTest::newRow(name) << make << QString(expected);
        };
        addRow(
            "hidden, empty and unnamed things are none",
            [](QWidget& window) {
                addToLayout(window, new QLabel("later"))->hide();
                addToLayout(window, new QLabel);
                addToLayout(*addToLayout(window, new QWidget), new QLabel("now"));
            },
            "paragraph 'now'");
        addRow(
            "the order is that of the layout",
            [](QWidget& window) {
                auto* grid = new QGridLayout(&window);
                grid->addWidget(new QLabel("c"), 1, 0);
                grid->addWidget(new QLabel("b"), 0, 1);
                grid->addWidget(new QLabel("a"), 0, 0);
            },
            "paragraph 'a', paragraph 'b', paragraph 'c'");
        addRow(
            "a pane with a heading",
            [](QWidget& window) {
                addToLayout(*addToLayout(window, new QWidget, "Guide"), new QLabel("Stop it"))
                    ->setFont(Theme::font(1.2, QFont::DemiBold));
            },
            "region 'Guide' (heading 'Stop it')");
        addRow(
            "a label is said once",
            [](QWidget& window) { (new QFormLayout(&window))->addRow("&Comment", new QLineEdit); },
            "textbox 'Comment'");
        addRow(
            "a summary stands for its parts",
            [](QWidget& window) {
                auto* check = addToLayout(window, new QWidget, "It arrives, passed, 2 s");
                for (const char* text : {"It arrives", "2 s", "It came twice."})
                    addToLayout(*check, new QLabel(text));
            },
            "paragraph 'It arrives, passed, 2 s', paragraph 'It came twice.'");
        addRow(
            "a clock",
            [](QWidget& window) { addToLayout(window, new QLabel("00:07"), "Time")->setTextFormat(Qt::PlainText); },
            "paragraph 'Time: 00:07'");
        addRow("one answer", questionBuilder(false), "radiogroup 'Who sends?' (radio 'one', radio 'both')");
        addRow("several answers", questionBuilder(true),
            "region 'Who sends?' (checkbox 'one', checkbox 'both'), button 'Answer'");
        addRow(
            "a number", [](QWidget& window) { addToLayout(window, new NumberField, "How many?"); },
            "spinbutton 'How many?', button 'One less', button 'One more'");
        addRow(
            "a choice",
            [](QWidget& window) {
                addToLayout(window, new ComboBox, "Speed")->addItems({"slow", "fast"});
            },
            "combobox 'Speed' (none 'slow')");
        addRow(
            "tabs",
            [](QWidget& window) {
                addToLayout(window, new TabStrip(nullptr, TabStrip::Look::Segments), "Parts")
                    ->setTabs({{"a", "Alerts"}, {"s", "Sent"}});
            },
            "tablist 'Parts' (tab 'Alerts', tab 'Sent')");
        addRow(
            "a table",
            [](QWidget& window) {
                auto* table = addToLayout(window, new QTableWidget(1, 1), "Events");
                table->setHorizontalHeaderLabels({"Node"});
                table->setItem(0, 0, new QTableWidgetItem("<b>x</b>"));
                table->verticalHeader()->hide();
            },
            "grid 'Events' (row (columnheader 'Node'), row (gridcell '<b>x</b>'))");
    }
    void widgetsBecomeElements()
    {
        QFETCH(page_tree_test::WidgetBuilder, createWidgets);
        QFETCH(QString, expected);
        QWidget window;
        createWidgets(window);
        window.show();
        QCOMPARE(page_tree_test::formatElements(readPageTree().windows), "main (" + expected + ")");
    }

    void longTableExposesOnlyRowsInView()
    {
        using namespace page_tree_test;
        QWidget window;
        auto* table = addToLayout(window, new QTableWidget(1000, 1), "Events");
        table->setItem(500, 0, new QTableWidgetItem("middle"));
        showActive(window);
        table->scrollToItem(table->item(500, 0));
        QCOMPARE(int(findElement("grid").children.size()), PageTree::rowsMax + 1);
        QCOMPARE(findElement("grid").aria["rowcount"], "1001");
        const QSignalSpy clicks(table, &QTableWidget::cellClicked);
        pressElement(findElement("gridcell", "middle").id);
        QCOMPARE(clicks.value(0).value(0), 500);
        QCOMPARE(readPageTree().focusedId, findElement("gridcell", "middle").id);
    }

    void ignoresPressOnUnavailableElement()
    {
        using namespace page_tree_test;
        QWidget window;
        auto* button = addToLayout(window, new QPushButton("Stop"));
        const QSignalSpy clicks(button, &QPushButton::clicked);
        showActive(window);
        const auto id = findElement("button").id;
        pressElement(id);
        QCOMPARE(clicks.size(), 1);
        QDialog dialog(&window);
        dialog.setWindowTitle("Sure?");
        dialog.open();
        QCOMPARE(formatElements(readPageTree().windows), "dialog 'Sure?'");
        pressElement(id);
        dialog.close();
        button->hide();
        pressElement(id);
        delete button;
        for (const auto& other : {id, QString(), QString("x:y:z"), QString("1+group")})
            pressElement(other);
        QCOMPARE(clicks.size(), 1);
    }

    void operatesComboBoxesAndMenus()
    {
        using namespace page_tree_test;
        QWidget window;
        auto* box = addToLayout(window, new ComboBox, "Speed");
        box->addItems({"slow", "fast"});
        showActive(window);
        pressElement(findElement("combobox").id);
        pressElement(findElement("option", "fast").id);
        QCOMPARE(box->currentText(), "fast");
        QMenu menu(&window);
        menu.addAction("&Kill")->setEnabled(false);
        const QSignalSpy chosen(menu.addMenu("More")->addAction("Cut && &heal"), &QAction::triggered);
        menu.popup(window.mapToGlobal(QPoint()));
        pressElement(findElement("menuitem", "Kill").id);
        pressElement(findElement("menuitem", "More").id);
        pressElement(findElement("menuitem", "Cut & heal").id);
        QCOMPARE(chosen.size(), 1);
        QVERIFY(!QApplication::activePopupWidget());
    }

    void appliesTextAndCaretToEditableFields_data()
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
    void appliesTextAndCaretToEditableFields()
    {
        using namespace page_tree_test;
        QFETCH(QString, before);
        QFETCH(QString, after);
        QFETCH(int, caret);
        QWidget window;
        addToLayout(window, new QLineEdit(before), "Line");
        addToLayout(window, new QPlainTextEdit(before), "File")->moveCursor(QTextCursor::End);
        addToLayout(window, new QPlainTextEdit(before), "Log")->setReadOnly(true);
        showActive(window);
        for (const char* name : {"Line", "File", "Log"})
            setElementText(findElement("textbox", name).id, after, caret);
        for (const char* name : {"Line", "File"}) {
            QCOMPARE(findElement("textbox", name).field->text, after);
            QCOMPARE(findElement("textbox", name).field->caret, caret);
        }
        QCOMPARE(findElement("textbox", "Log").field->text, before);
    }

    void writesIntoNumberField()
    {
        using namespace page_tree_test;
        QWidget window;
        auto* number = addToLayout(window, new NumberField, "How many?");
        showActive(window);
        setElementText(findElement("spinbutton").id, "12", 2);
        QCOMPARE(number->value(), 12);
        QCOMPARE(findElement("spinbutton").aria["valuenow"], "12");
    }

    void sendsOnlyChangesAndPrioritizesGuideAnnouncements()
    {
        using namespace page_tree_test;
        QWidget window;
        auto* label = addToLayout(window, new QLabel("one"));
        auto* announcer = new Announcer(&window);
        showActive(window);
        ScreenReaderBridge updates;
        QVERIFY(updates.takeUpdates(false).contains("windows"));
        QVERIFY(updates.takeUpdates(true).isEmpty());
        label->setText("two");
        QVERIFY(test::waitFor([&] { return updates.takeUpdates(false).contains("windows"); }));

        for (const char* event : {"a", "b", "c", "d", "e"})
            announcer->announce(event);
        auto snapshot = std::make_shared<lab::Snapshot>();
        snapshot->guide.waitingFor = "noon";
        announcer->showSnapshot(snapshot);
        QVERIFY(test::waitFor([&] { return !announcer->lastAnnouncement().isEmpty(); }));
        QCOMPARE(announcer->lastAnnouncement(), "a. b. c. Waiting until: noon. And 2 more.");
    }

    void everyControlOfAnExerciseHasAName()
    {
        using namespace page_tree_test;
        test::LabWindow lab;
        test::Student student(lab.window());
        verifyTreeIsComplete();
        lab.open("lose-one-prometheus");
        for (const char* node : {"prometheus-1", "alertmanager-1", "webhook"}) {
            pressElement(findElement("button", node).id);
            const auto tabs = lab.window().findChildren<QAbstractButton*>(QRegularExpression("^tab:"));
            for (const auto& tab : QList<QPointer<QAbstractButton>>(tabs.begin(), tabs.end())) {
                if (!tab || !tab->parentWidget()->isVisible())
                    continue;
                tab->click();
                QVERIFY(student.hearsFromLab());
                verifyTreeIsComplete();
            }
        }
        pressElement(findElement("button", "alertmanager-1 to alertmanager-2: healthy").id);
        QVERIFY2(!findElement("menuitem", "Cut").id.isEmpty(), qPrintable(formatElements(readPageTree().windows)));
        verifyTreeIsComplete();
    }
};

HALAB_TEST(PageTreeTest, "page_tree")
#include "page_tree_test.moc"
