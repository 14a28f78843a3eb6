// The expression browser of a Prometheus in a running lab: what is offered, what is answered, and how it looks.

#include "app/expression_lab.h"
#include "gui/inspector/query/answer_texts.h"
#include "support/registry.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QLineEdit>
#include <QListView>
#include <QMenu>
#include <QToolButton>

#include <algorithm>

using namespace halab;
using namespace halab::app;
using lab::NodeState;
using test::ExpressionLab;
using test::LabWindow;

class QueryPageTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void cleanupTestCase() { m_lab.end(); }

    /// Before anything is asked the page offers examples; a click asks.
    void examples()
    {
        auto& t = m_lab.begin();
        QCOMPARE(t.messageTitle(), QStringLiteral("Examples for prometheus-1"));
        t.lab.pictures(QStringLiteral("expression-examples"));
        t.student.click(t.student.find(QStringLiteral("example:up")));
        QVERIFY(t.student.waitFor([&] { return t.table().rowCount() == 4; }));
        QCOMPARE(t.editor().text(), QStringLiteral("up"));
        for (const auto& example : exampleExpressions()) {
            t.page().ask(example.expression);
            QVERIFY(t.answered());
            QVERIFY2(t.messageTitle().isEmpty() || t.messageTitle() == u"No series",
                qPrintable(example.expression + u' ' + t.messageTitle() + u' ' + t.message()));
        }
    }

    void aTable()
    {
        auto& t = m_lab.begin();
        t.evaluate(QStringLiteral("count(up == 1)"));
        QVERIFY(t.student.waitFor([&] { return t.table().rowCount() == 1; }));
        QCOMPARE(t.table().index(0, 0).data().toString(), QStringLiteral("{}"));
        QCOMPARE(t.table().index(0, 1).data().toString(), QStringLiteral("4"));
        QVERIFY2(t.status().startsWith(QStringLiteral("1 series in ")), qPrintable(t.status()));
        t.evaluate(QStringLiteral("up"));
        QVERIFY(t.student.waitFor([&] { return t.table().rowCount() == 4; }));
        const auto heights = [&] {
            return std::pair(t.page().table()->rowHeight(0), t.page().table()->verticalHeader()->length());
        };
        t.lab.window().resize(1000, 900); // too narrow for a series on one line
        t.lab.pictures(QStringLiteral("expression-table")); // and until then the page has found its width
        const auto before = heights();
        QVERIFY(before.first > t.page().table()->verticalHeader()->defaultSectionSize()); // the series takes two lines
        t.lab.pictures(QStringLiteral("expression-table"));
        QCOMPARE(heights(), before); // also after other colours
        // A click on the head sorts, a third one brings the node's order back.
        auto* head = t.page().table()->horizontalHeader();
        const QPoint onSeries(20, head->height() / 2);
        QTest::mouseClick(head->viewport(), Qt::LeftButton, {}, onSeries);
        QTest::mouseClick(head->viewport(), Qt::LeftButton, {}, onSeries);
        QVERIFY(t.table().index(0, 0).data().toString().contains(QStringLiteral("prometheus-2")));

        // Rows are copied with a head, divided by tabs; all, where none is chosen.
        QTest::keyClick(t.page().table(), Qt::Key_C, Qt::ControlModifier);
        QCOMPARE(QGuiApplication::clipboard()->text().count(u'\n'), 5);
        t.page().table()->selectRow(0);
        QTest::keyClick(t.page().table(), Qt::Key_C, Qt::ControlModifier);
        QCOMPARE(QGuiApplication::clipboard()->text(),
            QStringLiteral("Series\tValue\nup{instance=\"prometheus-2:9090\", job=\"prometheus\"}\t1\n"));

        t.student.click(t.student.find(QStringLiteral("expressionLabels")));
        QCOMPARE(t.table().columnCount(), 4);
        QCOMPARE(t.page().table()->rowHeight(0), t.page().table()->verticalHeader()->defaultSectionSize());
        QCOMPARE(t.table().headerData(1, Qt::Horizontal, Qt::DisplayRole).toString(), QStringLiteral("instance"));
        t.student.click(t.student.find(QStringLiteral("maximizePane")));
        t.lab.pictures(QStringLiteral("expression-table-wide"));
    }

    void theTableByKeys()
    {
        auto& t = m_lab.begin();
        t.evaluate(QStringLiteral("up"));
        QVERIFY(t.student.waitFor([&] { return t.table().rowCount() == 4; }));
        QVERIFY(t.student.tabToName(QStringLiteral("expressionTable")));
        QTest::keyClick(t.page().table(), Qt::Key_Down);
        const auto second = t.table().index(1, 0).data().toString();
        QTest::keyClick(t.page().table(), Qt::Key_Menu);
        QMenu* menu = nullptr;
        QVERIFY(t.student.waitFor(
            [&] { return (menu = qobject_cast<QMenu*>(QApplication::activePopupWidget())) != nullptr; }));
        test::saveScreenshot(*menu, QStringLiteral("expression-table-menu"));
        t.student.key(Qt::Key_A); // ask for this series alone
        QVERIFY(t.student.waitFor([&] { return t.table().rowCount() == 1; }));
        QCOMPARE(t.editor().text(), second);
    }

    void otherKindsOfAnswers()
    {
        auto& t = m_lab.begin();
        t.evaluate(QStringLiteral("1 / 3"));
        QVERIFY(t.student.waitFor([&] { return t.table().rowCount() == 1; }));
        QCOMPARE(t.table().index(0, 0).data().toString(), QStringLiteral("scalar"));
        QCOMPARE(t.table().index(0, 1).data().toString(), QStringLiteral("0.3333333333333333"));
        t.lab.pictures(QStringLiteral("expression-scalar"));
        t.evaluate(QStringLiteral("\"hello\""));
        QVERIFY(t.student.waitFor([&] { return t.table().index(0, 1).data().toString() == u"hello"; }));
        t.evaluate(QStringLiteral("up{job=\"prometheus\"}[10s]"));
        QVERIFY(t.student.waitFor([&] { return t.table().columnCount() == 3 && t.table().rowCount() > 4; }));
        t.lab.picture(QStringLiteral("expression-matrix"));
        QCOMPARE(t.page().table()->rowHeight(1),
            t.page().table()->verticalHeader()->defaultSectionSize()); // the series is told once
    }

    /// Nothing is an answer as well, and the page says why.
    void noSeries()
    {
        auto& t = m_lab.begin();
        t.evaluate(QStringLiteral("up > 5"));
        QVERIFY(t.student.waitFor([&] { return t.messageTitle() == u"No series"; }));
        QVERIFY(t.message().contains(QStringLiteral("comparison is false for every series")));
        t.lab.pictures(QStringLiteral("expression-empty"));
        t.evaluate(QStringLiteral("upp"));
        QVERIFY(t.student.waitFor([&] { return t.message().contains(QStringLiteral("has no metric named upp")); }));
    }

    void errorsAreUnderlinedWhereTheyAre()
    {
        auto& t = m_lab.begin();
        t.write(QStringLiteral("sum(up) + foo(up)"));
        QVERIFY(t.student.waitFor([&] { return t.editor().fault().has_value(); }));
        QCOMPARE(t.editor().fault()->message, QStringLiteral("1:11: parse error: unknown function with name \"foo\""));
        QCOMPARE(t.editor().fault()->start, 10);
        auto* below = t.student.find<QLabel>(QStringLiteral("expressionFault"));
        QVERIFY(below && below->text() == t.editor().fault()->message);
        t.lab.pictures(QStringLiteral("expression-fault"));
        QTest::keyClick(&t.editor(), Qt::Key_A, Qt::ControlModifier);
        QTest::keyClicks(&t.editor(), QStringLiteral("sum(up)"));
        QVERIFY(t.student.waitFor([&] { return !below->isVisible(); }));
        // The node says the same, in its own words.
        t.evaluate(QStringLiteral("up +"));
        QVERIFY(t.student.waitFor([&] { return t.messageTitle() == u"This expression cannot be evaluated"; }));
        QCOMPARE(t.message(), QStringLiteral("invalid parameter \"query\": 1:5: parse error: unexpected end of input"));
        t.lab.pictures(QStringLiteral("expression-error"));
    }

    void completionFromTheNode()
    {
        ExpressionLab t;
        QVERIFY(t.hasSamples(QStringLiteral("prometheus_http_requests_total"), 2)); // the rate at the end needs them
        t.write(QStringLiteral("alertmanager_clu"));
        QVERIFY(
            t.student.waitFor([&] { return t.editor().isPopupVisible() && t.editor().popup()->completions().size() > 3; }));
        t.lab.pictures(QStringLiteral("expression-completion-metrics"));
        t.write(QStringLiteral("ra"));
        QVERIFY(t.editor().isPopupVisible());
        QCOMPARE(t.editor().popup()->current().text, QStringLiteral("rad"));
        t.key(Qt::Key_Down);
        QCOMPARE(t.editor().popup()->current().text, QStringLiteral("rate"));
        t.lab.pictures(QStringLiteral("expression-completion-function"));
        t.key(Qt::Key_Tab);
        QCOMPARE(t.editor().text(), QStringLiteral("rate()"));
        QCOMPARE(t.editor().textCursor().position(), 5);
        QTest::keyClicks(&t.editor(), QStringLiteral("prometheus_http_requests_total{"));
        // Behind a brace the metric's own labels come by themselves, then the label's values.
        QVERIFY(t.student.waitFor(
            [&] { return t.editor().isPopupVisible() && t.editor().popup()->current().kind == Completion::Kind::Label; }));
        QStringList labels;
        for (const auto& one : t.editor().popup()->completions())
            labels << one.text;
        QVERIFY2(labels.contains(QStringLiteral("handler")) && !labels.contains(QStringLiteral("version")),
            qPrintable(labels.join(u' ')));
        QTest::keyClicks(&t.editor(), QStringLiteral("jo"));
        t.key(Qt::Key_Return);
        QVERIFY(t.editor().text().contains(QStringLiteral("{job=\"\"}")));
        QVERIFY(t.student.waitFor(
            [&] { return t.editor().isPopupVisible() && t.editor().popup()->current().text == u"prometheus"; }));
        t.lab.picture(QStringLiteral("expression-completion-value"));
        t.key(Qt::Key_Return);
        QTest::keyClicks(&t.editor(), QStringLiteral("}[1"));
        QVERIFY(t.editor().isPopupVisible());
        t.key(Qt::Key_Down);
        t.key(Qt::Key_Tab);
        QTest::keyClicks(&t.editor(), QStringLiteral("])"));
        QCOMPARE(t.editor().text(), QStringLiteral("rate(prometheus_http_requests_total{job=\"prometheus\"}[1m])"));
        QVERIFY(!t.editor().isPopupVisible());
        t.key(Qt::Key_Return);
        QVERIFY2(t.answered() && t.table().rowCount() > 0, qPrintable(t.messageTitle() + u' ' + t.message()));
    }

    /// Who types on and presses Enter evaluates; the popup takes nothing that was not asked for.
    void theListIsNotInTheWay()
    {
        auto& t = m_lab.begin();
        t.write(QStringLiteral("up"));
        t.key(Qt::Key_Return);
        QVERIFY(t.student.waitFor([&] { return t.table().rowCount() == 4; }));
        QCOMPARE(t.editor().text(), QStringLiteral("up"));
        t.key(Qt::Key_Space, Qt::ControlModifier); // here it asks, and does not stop the time
        QVERIFY(t.editor().isPopupVisible());
        QVERIFY(t.student.snapshot()->speed > 0);
        t.key(Qt::Key_Escape);
        QVERIFY(!t.editor().isPopupVisible());
        t.write(QStringLiteral("u"));
        QVERIFY(t.editor().isPopupVisible());
        t.student.click(t.student.find(QStringLiteral("tab:chart")));
        QVERIFY(!t.editor().isPopupVisible());
    }

    void aChart()
    {
        auto& t = m_lab.begin();
        const auto metric = QStringLiteral("prometheus_remote_storage_samples_in_total");
        QVERIFY(t.hasSamples(metric, 4)); // so that there is a line to see
        t.evaluate(metric);
        QVERIFY(t.student.waitFor([&] { return t.table().rowCount() == 2; }));
        auto* range = t.page().findChild<QLineEdit*>(QStringLiteral("expressionRange"));
        t.toView(QStringLiteral("chart"));
        QVERIFY(
            t.student.waitFor([&] { return t.page().chart()->isVisible() && t.page().chart()->seriesCount() == 2; }));
        range->setFocus(Qt::TabFocusReason);
        range->selectAll();
        QTest::keyClicks(range, QStringLiteral("20s"));
        QTest::keyClick(range, Qt::Key_Return);
        QVERIFY(t.student.waitFor([&] {
            return t.page().chart()->answer() &&
                t.page().chart()->answer()->question.end - t.page().chart()->answer()->question.start < 21;
        }));
        t.lab.pictures(QStringLiteral("expression-chart"));

        // The mouse reads values off.
        auto* chart = t.page().chart();
        const auto& points = chart->answer()->series[0].points;
        QVERIFY(points.size() > 2);
        const auto at = chart->positionOf(points.last().x(), points.last().y());
        QTest::mouseMove(chart, at.toPoint());
        QVERIFY(chart->reading().has_value());
        QVERIFY(chart->valueAt(chart->reading()->series, chart->reading()->time).has_value());
        t.lab.picture(QStringLiteral("expression-chart-hover"));
        // So do the keys.
        chart->setFocus(Qt::TabFocusReason);
        QTest::keyClick(chart, Qt::Key_C, Qt::ControlModifier);
        QCOMPARE(QGuiApplication::clipboard()->text().count(u'\n'), chart->answer()->points + 1);
        QTest::keyClick(chart, Qt::Key_End);
        const double last = chart->reading()->time;
        QTest::keyClick(chart, Qt::Key_Left);
        QCOMPARE(chart->reading()->time, last - chart->answer()->question.step);

        // The legend hides a line, and leaves one alone.
        auto* legend = t.page().findChild<QListView*>(QStringLiteral("chartLegend"));
        legend->setFocus(Qt::TabFocusReason);
        legend->setCurrentIndex(legend->model()->index(0, 0));
        QTest::keyClick(legend, Qt::Key_Space);
        QVERIFY(!chart->isSeriesShown(0) && chart->isSeriesShown(1));
        t.lab.picture(QStringLiteral("expression-chart-hidden"));
        QTest::mouseClick(
            legend->viewport(), Qt::LeftButton, {}, legend->visualRect(legend->model()->index(0, 0)).center());
        QVERIFY(chart->isSeriesShown(0));
        QTest::mouseClick(legend->viewport(), Qt::LeftButton, Qt::ControlModifier,
            legend->visualRect(legend->model()->index(1, 0)).center());
        QVERIFY(!chart->isSeriesShown(0) && chart->isSeriesShown(1));
        QTest::mouseClick(legend->viewport(), Qt::LeftButton, Qt::ControlModifier,
            legend->visualRect(legend->model()->index(1, 0)).center());

        t.student.click(t.student.find(QStringLiteral("expressionStacked")));
        t.student.click(t.student.find(QStringLiteral("maximizePane")));
        t.lab.pictures(QStringLiteral("expression-chart-stacked-wide"));

        // Dragging chooses a part of the range.
        const auto before = chart->answer()->question;
        const QPoint from(chart->width() / 2, chart->height() / 2), to(chart->width() - 60, chart->height() / 2);
        QTest::mousePress(chart, Qt::LeftButton, {}, from);
        QMouseEvent move(QEvent::MouseMove, to, chart->mapToGlobal(to), Qt::NoButton, Qt::LeftButton, {});
        QApplication::sendEvent(chart, &move);
        QTest::mouseRelease(chart, Qt::LeftButton, {}, to);
        QVERIFY(t.student.waitFor([&] {
            return chart->answer() && chart->answer()->question.end < before.end &&
                chart->answer()->question.start > before.start;
        }));
    }

    /// Several lines from elsewhere stay lines, without the last one's end; one step takes them back.
    void pasting()
    {
        auto& t = m_lab.begin();
        const auto oneLine = t.editor().height();
        QGuiApplication::clipboard()->setText(QStringLiteral("count(\n  up == 1 # reachable\n)\n"));
        t.key(Qt::Key_V, Qt::ControlModifier);
        QCOMPARE(t.editor().text(), QStringLiteral("count(\n  up == 1 # reachable\n)"));
        QVERIFY(t.student.waitFor([&] { return t.editor().height() > 2 * oneLine - 10; }));
        t.key(Qt::Key_Return);
        QVERIFY(t.student.waitFor([&] { return t.table().rowCount() == 1; }));
        t.key(Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(t.editor().text(), QString());
    }

    void aRangeThatIsNone()
    {
        auto& t = m_lab.begin();
        t.evaluate(QStringLiteral("up"));
        QVERIFY(t.answered());
        t.toView(QStringLiteral("chart"));
        QVERIFY(t.answered());
        auto* step = t.page().findChild<QLineEdit*>(QStringLiteral("expressionStep"));
        for (const auto& [range, why] : {std::pair{"0", "greater than zero"}, {"soon", "soon"}}) {
            QTest::keyClick(t.setField("expressionRange", range), Qt::Key_Return);
            QVERIFY2(t.message().contains(QLatin1String(why)), qPrintable(t.message()));
            QVERIFY(t.status().isEmpty() ||
                !t.student.find(QStringLiteral("expressionStatus"))); // the last answer's cost is not told beside it
        }
        t.setField("expressionRange", "1m");
        step->setText(QStringLiteral("never"));
        step->setFocus();
        QTest::keyClick(step, Qt::Key_Return);
        QCOMPARE(t.messageTitle(), QStringLiteral("This time range is not valid"));
        QVERIFY2(t.message().contains(QStringLiteral("never")), qPrintable(t.message()));
        // More points than the node gives is the node's own error.
        t.setField("expressionEnd", "10:00");
        step->setText(QStringLiteral("5ms"));
        QTest::keyClick(step, Qt::Key_Return);
        QVERIFY(t.student.waitFor(
            [&] { return t.message().contains(QStringLiteral("exceeded maximum resolution of 11,000 points")); }));
    }

    void history()
    {
        auto& t = m_lab.begin();
        const auto fromMenu = [&](const QString& text) {
            t.student.click(t.student.find<QToolButton>(QStringLiteral("expressionHistory")));
            auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
            QVERIFY(menu);
            test::saveScreenshot(*menu, QStringLiteral("expression-history"));
            const auto actions = menu->actions();
            const auto wanted = std::ranges::find(actions, text, &QAction::text);
            QVERIFY2(wanted != actions.end(), "it is not in the menu");
            QTest::mouseClick(menu, Qt::LeftButton, {}, menu->actionGeometry(*wanted).center());
            t.student.comeBack();
        };
        t.evaluate(QStringLiteral("vector(1)"));
        fromMenu(QStringLiteral("&Clear the history"));
        for (const char* text : {"up", "up == 1", "count(up)"}) {
            t.evaluate(QString::fromLatin1(text));
            QVERIFY(t.answered());
        }
        t.write(QStringLiteral("draft"));
        t.key(Qt::Key_Escape);
        t.key(Qt::Key_Up);
        QCOMPARE(t.editor().text(), QStringLiteral("count(up)"));
        t.key(Qt::Key_Up);
        t.key(Qt::Key_Up);
        t.key(Qt::Key_Up); // there is nothing older
        QCOMPARE(t.editor().text(), QStringLiteral("up"));
        t.key(Qt::Key_Down);
        t.key(Qt::Key_Down);
        t.key(Qt::Key_Down);
        QCOMPARE(t.editor().text(), QStringLiteral("draft"));
        fromMenu(QStringLiteral("up == 1"));
        QVERIFY(t.student.waitFor([&] { return t.editor().text() == u"up == 1" && t.table().rowCount() == 4; }));
        // Another session knows them too.
        QCOMPARE(ExpressionHistory().entries(), (QStringList{"up == 1", "count(up)", "up"}));
    }

    /// Each node keeps its own expression and its own answer.
    void twoNodes()
    {
        auto& t = m_lab.begin();
        t.evaluate(QStringLiteral("up"));
        QVERIFY(t.student.waitFor([&] { return t.table().rowCount() == 4; }));
        t.look(QStringLiteral("prometheus-2"));
        QCOMPARE(t.editor().text(), QString());
        t.key(Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(t.editor().text(), QString());
        QCOMPARE(t.table().rowCount(), 0);
        t.evaluate(QStringLiteral("count(up)"));
        QVERIFY(t.student.waitFor([&] { return t.table().rowCount() == 1; }));
        t.lab.page().select(QStringLiteral("alertmanager-1"));
        t.look(QStringLiteral("prometheus-1"));
        QCOMPARE(t.editor().text(), QStringLiteral("up"));
        QCOMPARE(t.table().rowCount(), 4);
        t.look(QStringLiteral("prometheus-2"));
        QCOMPARE(t.editor().text(), QStringLiteral("count(up)"));
        QCOMPARE(t.table().rowCount(), 1);
    }

    /// Two servers are compared by asking them the same.
    void theNextNodeBeginsWithTheSameExpression()
    {
        auto& t = m_lab.begin();
        t.look(QStringLiteral("prometheus-1"));
        t.page().clear(); // as for another lab
        t.toView(QStringLiteral("chart"));
        t.setField("expressionRange", "1h");
        t.evaluate(QStringLiteral("up"));
        t.look(QStringLiteral("prometheus-2"));
        QCOMPARE(t.editor().text(), QStringLiteral("up"));
        const auto* range = t.student.find<QLineEdit>(QStringLiteral("expressionRange"));
        QVERIFY(range && range->text() == u"1h");
    }

    /// Nothing is cut in the smallest window.
    void smallWindow()
    {
        auto& t = m_lab.begin({1000, 640});
        t.lab.picture(QStringLiteral("expression-small-examples"));
        QVERIFY(t.hasSamples(QStringLiteral("prometheus_http_requests_total"), 2)); // a rate needs them
        t.evaluate(QStringLiteral(
            "sum by (instance, handler) (rate(prometheus_http_requests_total{job=\"prometheus\"}[1m]))"));
        QVERIFY2(t.student.waitFor([&] { return t.table().rowCount() > 1; }),
            qPrintable(t.editor().text() + u' ' + t.message()));
        t.lab.pictures(QStringLiteral("expression-small-table"));
        t.toView(QStringLiteral("chart"));
        QVERIFY(
            t.student.waitFor([&] { return t.page().chart()->isVisible() && t.page().chart()->seriesCount() > 0; }));
        t.lab.pictures(QStringLiteral("expression-small-chart"));
        for (QWidget* widget : std::initializer_list<QWidget*>{t.page().chart(),
                 t.page().findChild<QListView*>(QStringLiteral("chartLegend")),
                 t.page().findChild<QPushButton*>(QStringLiteral("evaluate"))})
            QCOMPARE(widget->visibleRegion().boundingRect(), widget->rect()); // at once, without scrolling
        auto* legend = t.page().findChild<QListView*>(QStringLiteral("chartLegend"));
        QVERIFY(t.page().chart()->height() >= legend->height());
        t.write(QStringLiteral("hist"));
        QVERIFY(t.editor().isPopupVisible());
        t.lab.picture(QStringLiteral("expression-small-completion"));
        QVERIFY(t.lab.window().rect().contains(t.editor().popup()->geometry()));
    }

    /// The last one: it changes the lab.
    void aStoppedNode()
    {
        auto& t = m_lab.begin();
        t.student.chooseFromMenu(QStringLiteral("prometheus-1"), QStringLiteral("Stop"));
        QVERIFY(t.student.waitFor([&] {
            for (const auto& node : t.student.snapshot()->nodes)
                if (node.name == "prometheus-1")
                    return node.state == NodeState::Stopped;
            return false;
        }));
        t.student.comeBack();
        t.evaluate(QStringLiteral("up"));
        QVERIFY(t.student.waitFor([&] { return t.messageTitle() == u"prometheus-1 is not running"; }));
        QVERIFY2(t.message().contains(QStringLiteral("connection refused")) &&
                t.message().contains(QStringLiteral("Start it")),
            qPrintable(t.message()));
        t.lab.pictures(QStringLiteral("expression-stopped"));
        t.student.chooseFromMenu(QStringLiteral("prometheus-1"), QStringLiteral("Start"));
        QVERIFY(
            t.student.waitFor([&] { return t.message().startsWith(QStringLiteral("It is running now. Try again.")); }));
    }

private:
    test::SharedExpressionLab m_lab;
};

HALAB_TEST(QueryPageTest, "query_page")
#include "query_page_test.moc"
