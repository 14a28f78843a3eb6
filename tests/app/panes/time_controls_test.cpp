// Tests the timeline by mouse and by keyboard: seeking into the past, jumping between marks and returning to live.

#include "app/sample_snapshot.h"
#include "app/screenshots.h"
#include "gui/kit/theme/theme.h"
#include "gui/session/playhead.h"
#include "gui/views/time_controls/time_bar.h"
#include "gui/views/time_controls/time_controls.h"
#include "support/registry.h"

#include <QAccessible>
#include <QPushButton>
#include <QSignalSpy>
#include <QToolButton>

using namespace halab;
using namespace halab::app;
using namespace std::chrono_literals;

class TimeControlsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { Theme::instance().apply(Theme::Mode::Light); }

    void init()
    {
        m_playhead = std::make_unique<Playhead>();
        m_timeControls = std::make_unique<TimeControls>(*m_playhead);
        m_timeControls->resize(1100, 48);
    }

    void cleanup()
    {
        m_timeControls.reset();
        m_playhead.reset();
    }

    void emptyTimelineStaysLive()
    {
        m_timeControls->show();
        QVERIFY(m_playhead->isLive());
        for (const auto key : {Qt::Key_Left, Qt::Key_Right, Qt::Key_Home, Qt::Key_PageUp, Qt::Key_End})
            QTest::keyClick(m_timeControls->bar(), key);
        QTest::mouseClick(m_timeControls->bar(), Qt::LeftButton, {}, m_timeControls->bar()->rect().center());
        QVERIFY(m_playhead->isLive());
        QVERIFY(!liveButton()->isVisible());
    }

    void seeksByMouse()
    {
        showSampleRun();
        const auto point = [&](Time at) { return QPoint(qRound(m_timeControls->bar()->xOf(at)), 24); };
        QTest::mousePress(m_timeControls->bar(), Qt::LeftButton, {}, point(start + 20s));
        QVERIFY(!m_playhead->isLive());
        QVERIFY(liveButton()->isVisible());
        QTest::mouseMove(m_timeControls->bar(), point(start + 60s));
        // The playhead snaps to the nearby alert at 01:10.
        const QPoint near = point(start + 70s) + QPoint(4, 0);
        QMouseEvent drag(
            QEvent::MouseMove, near, m_timeControls->bar()->mapToGlobal(near), Qt::NoButton, Qt::LeftButton, {});
        QApplication::sendEvent(m_timeControls->bar(), &drag);
        QTest::mouseRelease(m_timeControls->bar(), Qt::LeftButton, {}, near);
        QCOMPARE(m_playhead->moment(), start + 70s);
        QVERIFY2(
            m_timeControls->bar()->momentText().contains(QStringLiteral("InstanceDown for prometheus-2:9090 fires")),
            qPrintable(m_timeControls->bar()->momentText()));

        // The playhead stays in place while the lab keeps running.
        m_playhead->setRange(start, start, start + 130s);
        QCOMPARE(m_playhead->moment(), start + 70s);
        QTest::mouseClick(liveButton(), Qt::LeftButton);
        QVERIFY(m_playhead->isLive());
        QVERIFY(!liveButton()->isVisible());
    }

    /// Marks at the same position are merged into one, which shows the latest event and the total count.
    void overlappingMarksShowLatestEvent()
    {
        m_timeControls->resize(1100, 48);
        m_playhead->setRange(start, start, start + 120s);
        auto events = std::make_shared<std::vector<Event>>();
        for (const char* kind : {kind::nodeResumed, kind::nodeKilled}) {
            events->push_back(test::sampleEvent("alertmanager-2", kind, {{"by", std::string("student")}}));
            events->back().at = start + 40s + std::chrono::milliseconds{events->size()};
        }
        m_timeControls->addEvents(events);
        const auto markGroups = m_timeControls->bar()->markGroups();
        QCOMPARE(markGroups.size(), std::size_t(1));
        QCOMPARE(markGroups.front().count, 2);
        QVERIFY(markGroups.front().representative->icon == RunMark::Icon(Symbol::Cross));
    }

    void clickAtEndReturnsToLive()
    {
        showSampleRun();
        auto* bar = m_timeControls->bar();
        QTest::mouseClick(bar, Qt::LeftButton, {}, {bar->width() / 2, 24});
        QVERIFY(!m_playhead->isLive());
        QTest::mouseClick(bar, Qt::LeftButton, {}, {bar->width() - 3, 24});
        QVERIFY(m_playhead->isLive());
    }

    void seeksByKeyboard()
    {
        showSampleRun();
        auto* bar = m_timeControls->bar();
        bar->setFocus();
        const auto positionMs = [&] {
            return std::chrono::duration_cast<std::chrono::milliseconds>(m_playhead->moment() - start).count();
        };
        QTest::keyClick(bar, Qt::Key_Left);
        QCOMPARE(positionMs(), 90'000); // the notification
        QTest::keyClick(bar, Qt::Key_Left);
        QCOMPARE(positionMs(), 70'000); // the alert
        QTest::keyClick(bar, Qt::Key_Right);
        QCOMPARE(positionMs(), 90'000);
        QTest::keyClick(bar, Qt::Key_Left, Qt::ControlModifier);
        QCOMPARE(positionMs(), 89'900);
        QTest::keyClick(bar, Qt::Key_PageUp);
        QCOMPARE(positionMs(), 30'000); // the step before
        QTest::keyClick(bar, Qt::Key_Home);
        QCOMPARE(positionMs(), 0);
        QTest::keyClick(bar, Qt::Key_PageDown);
        QCOMPARE(positionMs(), 10'000);
        QTest::keyClick(bar, Qt::Key_End);
        QVERIFY(m_playhead->isLive());
        // Alt+End returns to live regardless of the focus.
        QTest::keyClick(bar, Qt::Key_Home);
        liveButton()->setFocus();
        QTest::keyClick(liveButton(), Qt::Key_End, Qt::AltModifier);
        QVERIFY(m_playhead->isLive());
        QCOMPARE(QApplication::focusWidget(), static_cast<QWidget*>(bar)); // the focused button is now hidden
    }

    void buttonsJumpBetweenMarks()
    {
        showSampleRun();
        QTest::mouseClick(m_timeControls->findChild<QToolButton*>(QStringLiteral("previousMark")), Qt::LeftButton);
        QCOMPARE(m_playhead->moment(), start + 90s);
        auto* next = m_timeControls->findChild<QToolButton*>(QStringLiteral("nextMark"));
        QTest::mouseClick(next, Qt::LeftButton);
        QVERIFY(m_playhead->isLive()); // nothing comes after the last mark
        QVERIFY(!next->isEnabled());
    }

    void seeksByMouseWheel()
    {
        showSampleRun();
        auto* bar = m_timeControls->bar();
        const QPointF middle(bar->width() / 2.0, 24);
        QWheelEvent up(middle, bar->mapToGlobal(middle), {}, {0, 120}, Qt::NoButton, {}, Qt::NoScrollPhase, false);
        QApplication::sendEvent(bar, &up);
        QCOMPARE(m_playhead->moment(), start + 118'800ms);
    }

    void exposesTimeToScreenReaders()
    {
        showSampleRun();
        m_playhead->goTo(start + 70s);
        auto* accessible = QAccessible::queryAccessibleInterface(m_timeControls->bar());
        QVERIFY(accessible);
        QCOMPARE(accessible->role(), QAccessible::Slider);
        QCOMPARE(accessible->text(QAccessible::Value),
            QStringLiteral("01:10.0, prometheus-1: InstanceDown for prometheus-2:9090 fires"));
    }

    void clampsPlayheadToRetainedHistory()
    {
        showSampleRun();
        m_playhead->goTo(start + 5s);
        const QSignalSpy moved(m_playhead.get(), &Playhead::moved);
        m_playhead->setRange(start, start + 8s, start + 130s);
        QCOMPARE(m_playhead->moment(), start + 8s);
        QCOMPARE(moved.count(), 1);
    }

    void savesScreenshots_data()
    {
        QTest::addColumn<int>("mode");
        QTest::addColumn<int>("width");
        QTest::newRow("light") << int(Theme::Mode::Light) << 1100;
        QTest::newRow("dark") << int(Theme::Mode::Dark) << 1100;
        QTest::newRow("narrow") << int(Theme::Mode::Light) << 420;
    }

    void savesScreenshots()
    {
        QFETCH(int, mode);
        QFETCH(int, width);
        Theme::instance().apply(Theme::Mode(mode));
        m_timeControls->resize(width, 48);
        showSampleRun();
        m_playhead->goTo(start + 70s);
        m_timeControls->bar()->setHighlightedRange(start + 60s, start + 90s);
        test::saveScreenshot(
            *m_timeControls, QStringLiteral("time-line-%1").arg(QLatin1String(QTest::currentDataTag())));
        Theme::instance().apply(Theme::Mode::Light);
    }

private:
    /// Shows a two-minute run with two steps, a stopped node, an alert and a notification.
    void showSampleRun()
    {
        m_timeControls->show();
        QVERIFY(QTest::qWaitForWindowActive(m_timeControls.get()));
        m_timeControls->showGuide(test::sampleGuide());
        auto events = std::make_shared<std::vector<Event>>();
        const auto addEvent = [&](Duration at, const char* node, const char* kind, Fields fields) {
            events->push_back(test::sampleEvent(node, kind, std::move(fields)));
            events->back().at = start + at;
        };
        addEvent(10s, "student", kind::stepStarted, {{"step", std::string("predict")}});
        addEvent(30s, "student", kind::stepStarted, {{"step", std::string("stop")}});
        addEvent(40s, "prometheus-2", kind::nodeStopped, {{"by", std::string("student")}});
        addEvent(45s, "prometheus-1", kind::scrapeOk, {{"to", std::string("prometheus-1")}});
        addEvent(70s, "prometheus-1", kind::alertFiring,
            {{"alertname", std::string("InstanceDown")}, {"instance", std::string("prometheus-2:9090")}});
        addEvent(90s, "webhook", kind::notificationReceived,
            {{"from", std::string("alertmanager-1")}, {"status", std::string("firing")}});
        m_timeControls->addEvents(events);
        m_playhead->setRange(start, start, start + 120s);
    }

    QPushButton* liveButton() const { return m_timeControls->findChild<QPushButton*>(QStringLiteral("backToLive")); }

    static constexpr Time start{std::chrono::seconds{1'767'225'600}};
    std::unique_ptr<Playhead> m_playhead;
    std::unique_ptr<TimeControls> m_timeControls;
};

HALAB_TEST(TimeControlsTest, "time_controls")
#include "time_controls_test.moc"
