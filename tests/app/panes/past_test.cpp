// Tests rewinding in the real window: an exercise is solved automatically, and then its past is inspected.

#include "app/lab_window.h"
#include "gui/kit/widgets/card_list.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/views/events/event_model.h"
#include "gui/views/events/events_panel.h"
#include "gui/views/sequence/sequence_page.h"
#include "gui/views/sequence/sequence_view.h"
#include "gui/views/time_controls/time_bar.h"
#include "gui/views/time_controls/time_controls.h"
#include "gui/views/topology/node_table.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "host/vocabulary.h"
#include "support/registry.h"

#include <QPushButton>
#include <QTableView>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class RewindViewsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        LabWindow::useOwnSettings();
        m_lab = std::make_unique<LabWindow>();
        m_student = std::make_unique<Student>(m_lab->window());
        m_lab->open(QStringLiteral("lose-one-prometheus"));
        QVERIFY2(m_student->getsSolvedUpTo(QStringLiteral("back")), m_student->story());
        // The notification has arrived, and the second Alertmanager has decided not to send.
        QVERIFY(findEvent(kind::decision, "alertmanager-2"));
    }

    void cleanupTestCase()
    {
        m_student.reset();
        m_lab.reset();
    }

    void init()
    {
        rewind().playhead().goLive();
        QVERIFY(m_student->waitFor(
            [&] { return m_lab->page().inspector()->findChild<QWidget*>(QStringLiteral("asOf"))->isHidden(); }));
    }

    void showsPastStateReadOnly()
    {
        QVERIFY(stateOf("prometheus-2").startsWith(QStringLiteral("stopped")));
        m_student->clickNode(QStringLiteral("prometheus-2"));
        const auto stopped = findEvent(kind::nodeStopped, "prometheus-2")->at;
        dragPlayheadTo(stopped - std::chrono::seconds{3});
        QVERIFY(m_student->waitFor([&] { return stateOf("prometheus-2").contains(QStringLiteral("running")); }));
        QVERIFY(!rewind().isLive());
        const auto* live = m_student->find<QPushButton>(QStringLiteral("backToLive"));
        QVERIFY(live);
        // The lab and the guide keep running.
        QCOMPARE(m_lab->page().guide()->isVisible(), true);
        QVERIFY(m_student->snapshot()->now > rewind().playhead().moment());
        // Node actions are disabled.
        m_student->clickNode("prometheus-2");
        const QPushButton* stop = nullptr;
        QVERIFY(m_student->waitFor(
            [&] { return (stop = m_student->find<QPushButton>(QStringLiteral("verb:Stop"))) != nullptr; }));
        QVERIFY(!stop->isEnabled());
        QCOMPARE(stop->toolTip(), QStringLiteral("Go back to live first"));
        const auto* message = m_lab->window().findChild<WrapLabel*>(QStringLiteral("message"));
        Q_EMIT m_lab->page().run()->nodeActionRequested("prometheus-1", "stop");
        QVERIFY(message->isVisible() && message->text().contains(QStringLiteral("prometheus-1")));
        m_lab->page().topology()->setFocus();
        m_student->key(Qt::Key_Delete);
        QVERIFY(message->isVisible() && message->text().contains(QStringLiteral("prometheus-2")));

        m_student->key(Qt::Key_End, Qt::AltModifier);
        QVERIFY(rewind().isLive());
        QVERIFY(m_student->waitFor([&] { return stateOf("prometheus-2").startsWith(QStringLiteral("stopped")); }));
    }

    void inspectorShowsPastApiResponses()
    {
        m_student->clickNode(QStringLiteral("prometheus-1"));
        auto* inspector = m_lab->page().inspector();
        inspector->tabs()->setCurrent(QStringLiteral("alerts"));
        QVERIFY(m_student->waitFor([&] { return inspector->cards()->cards().size() == 1; })); // firing
        dragPlayheadTo(findEvent(kind::alertPending, "prometheus-1")->at - std::chrono::seconds{2});
        QVERIFY(m_student->waitFor([&] { return inspector->cards()->cards().isEmpty(); }));
        dragPlayheadTo(findEvent(kind::alertPending, "prometheus-1")->at + std::chrono::seconds{2});
        QVERIFY(m_student->waitFor([&] { return !inspector->cards()->cards().isEmpty(); }));
        QCOMPARE(inspector->cards()->cards().front().chip, QStringLiteral("pending"));
    }

    void sharesSelectionBetweenViews()
    {
        m_lab->page().bottomPane()->showPage(QStringLiteral("events"));
        auto* table = m_lab->page().events()->table();
        const auto decision = *findEvent(kind::decision, "alertmanager-2");
        const auto rowOf = [&](const Event& event) {
            for (int row = 0; row < table->model()->rowCount(); ++row)
                if (table->model()->index(row, EventModel::Node).data().toString().toStdString() == event.node &&
                    table->model()->index(row, EventModel::Kind).data().toString().toStdString() == event.kind)
                    return row;
            return -1;
        };
        // A selection in the table reaches the other views.
        const auto row = table->model()->index(rowOf(decision), EventModel::Detail);
        QVERIFY(row.isValid());
        table->scrollTo(row);
        QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, table->visualRect(row).center());
        QCOMPARE(rewind().playhead().moment(), decision.at);
        QCOMPARE(m_lab->page().inspector()->node(), QStringLiteral("alertmanager-2"));
        QCOMPARE(m_lab->page().inspector()->tabs()->current(), QStringLiteral("groups"));
        QCOMPARE(m_lab->page().topology()->selectedNode(), QStringLiteral("alertmanager-2"));

        // A selection in the sequence view reaches the table.
        m_lab->page().bottomPane()->showPage(QStringLiteral("sequence"));
        auto* lanes = m_lab->page().rewind()->sequence()->view();
        // Scroll to the notification's arrow, which may be just outside the view.
        rewind().playhead().goTo(findEvent(kind::notificationSend, "alertmanager-1")->at);
        QVERIFY(m_student->waitFor([&] { return findSequenceItem(kind::notificationSend) != nullptr; }));
        const auto* sent = findSequenceItem(kind::notificationSend);
        const auto message = sent->item().id;
        QCOMPARE(sent->item().from, findEvent(kind::notificationReceived, "webhook")->at);
        lanes->scrollToLine(sent->line);
        const auto end = lanes->boxOf(*sent).center();
        QTest::mouseClick(lanes->viewport(), Qt::LeftButton, {}, end.toPoint());
        QCOMPARE(rewind().playhead().selectedEvent(), message);
        QCOMPARE(m_lab->page().inspector()->node(), QStringLiteral("alertmanager-1"));
        m_lab->page().bottomPane()->showPage(QStringLiteral("events"));
        QVERIFY(m_student->waitFor([&] {
            const auto marked = table->currentIndex().siblingAtColumn(EventModel::Kind).data().toString();
            return marked == QString::fromLatin1(kind::notificationSend);
        }));
    }

    void capturesScreenshots_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::newRow("large") << QSize(1440, 900);
        QTest::newRow("small") << QSize(1024, 640);
    }

    void capturesScreenshots()
    {
        QFETCH(QSize, size);
        m_lab->window().resize(size);
        m_lab->page().bottomPane()->showPage(QStringLiteral("sequence"));
        m_student->clickNode(QStringLiteral("alertmanager-2"));
        m_lab->page().inspector()->tabs()->setCurrent(QStringLiteral("groups"));
        m_lab->picture(QStringLiteral("sequence-live-%1").arg(QLatin1String(QTest::currentDataTag())));
        const auto wait = *findEvent(kind::notifyWait, "alertmanager-2");
        rewind().playhead().goTo(wait.at + std::chrono::milliseconds{300});
        m_lab->pictures(QStringLiteral("past-%1").arg(QLatin1String(QTest::currentDataTag())));
        m_lab->page().bottomPane()->showPage(QStringLiteral("events"));
        m_lab->picture(QStringLiteral("past-events-%1").arg(QLatin1String(QTest::currentDataTag())));
    }

private:
    RewindController& rewind() const { return *m_lab->page().rewind(); }

    const Event* findEvent(const char* kind, const char* node) const
    {
        for (const auto& event : m_lab->page().events()->model()->events())
            if (event.kind == kind && event.node == node)
                return &event;
        return nullptr;
    }

    const PlacedLaneItem* findSequenceItem(const char* kind) const
    {
        return rewind().sequence()->view()->findItem(findEvent(kind, "alertmanager-1")->id);
    }

    /// Returns the node's state as shown in the node table.
    QString stateOf(const char* node) const
    {
        const auto* model = m_lab->page().table()->model();
        for (int row = 0; row < model->rowCount(); ++row)
            if (model->index(row, NodeModel::Name).data().toString() == QLatin1String(node))
                return model->index(row, NodeModel::State).data().toString();
        return {};
    }

    void dragPlayheadTo(Time to)
    {
        auto* bar = rewind().timeControls()->bar();
        const QPoint from(bar->width() - 4, 24), target(qRound(bar->xOf(to)), 24);
        QTest::mousePress(bar, Qt::LeftButton, {}, from);
        QMouseEvent move(QEvent::MouseMove, target, bar->mapToGlobal(target), Qt::NoButton, Qt::LeftButton, {});
        QApplication::sendEvent(bar, &move);
        QTest::mouseRelease(bar, Qt::LeftButton, {}, target);
    }

    std::unique_ptr<LabWindow> m_lab;
    std::unique_ptr<Student> m_student;
};

HALAB_TEST(RewindViewsTest, "past")
#include "past_test.moc"
