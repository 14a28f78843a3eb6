// Tests the timeline by mouse and by keyboard: seeking into the past, jumping between marks and returning to live.

#include "app/sample_snapshot.h"
#include "app/screenshots.h"
#include "gui/kit/theme/theme.h"
#include "gui/session/playhead.h"
#include "gui/views/timeline/time_bar.h"
#include "gui/views/timeline/time_line.h"
#include "support/registry.h"

#include <QAccessible>
#include <QPushButton>
#include <QSignalSpy>
#include <QToolButton>

using namespace halab;
using namespace halab::app;
using namespace std::chrono_literals;

class TimeLineTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { Theme::instance().apply(Theme::Mode::Light); }

    void init()
    {
        m_playhead = std::make_unique<Playhead>();
        m_line = std::make_unique<TimeLine>(*m_playhead);
        m_line->resize(1100, 48);
    }

    void cleanup()
    {
        m_line.reset();
        m_playhead.reset();
    }

    void emptyItIsLiveAndHarmless()
    {
        m_line->show();
        QVERIFY(m_playhead->isLive());
        for (const auto key : {Qt::Key_Left, Qt::Key_Right, Qt::Key_Home, Qt::Key_PageUp, Qt::Key_End})
            QTest::keyClick(m_line->bar(), key);
        QTest::mouseClick(m_line->bar(), Qt::LeftButton, {}, m_line->bar()->rect().center());
        QVERIFY(m_playhead->isLive());
        QVERIFY(!live()->isVisible());
    }

    void byMouseAlone()
    {
        play();
        const auto point = [&](Time at) { return QPoint(qRound(m_line->bar()->xOf(at)), 24); };
        QTest::mousePress(m_line->bar(), Qt::LeftButton, {}, point(start + 20s));
        QVERIFY(!m_playhead->isLive());
        QVERIFY(live()->isVisible());
        QTest::mouseMove(m_line->bar(), point(start + 60s));
        // The playhead snaps to the nearby alert at 01:10.
        const QPoint near = point(start + 70s) + QPoint(4, 0);
        QMouseEvent drag(QEvent::MouseMove, near, m_line->bar()->mapToGlobal(near), Qt::NoButton, Qt::LeftButton, {});
        QApplication::sendEvent(m_line->bar(), &drag);
        QTest::mouseRelease(m_line->bar(), Qt::LeftButton, {}, near);
        QCOMPARE(m_playhead->moment(), start + 70s);
        QVERIFY2(m_line->bar()->momentText().contains(QStringLiteral("InstanceDown for prometheus-2:9090 fires")),
            qPrintable(m_line->bar()->momentText()));

        // The playhead stays in place while the lab keeps running.
        m_playhead->setRun(start, start, start + 130s);
        QCOMPARE(m_playhead->moment(), start + 70s);
        QTest::mouseClick(live(), Qt::LeftButton);
        QVERIFY(m_playhead->isLive());
        QVERIFY(!live()->isVisible());
    }

    /// Marks at the same position are merged into one, which shows the latest event and the total count.
    void whoIsKilledAfterAllIsNotShownAsStarted()
    {
        m_line->resize(1100, 48);
        m_playhead->setRun(start, start, start + 120s);
        auto events = std::make_shared<std::vector<Event>>();
        for (const char* kind : {kind::nodeResumed, kind::nodeKilled}) {
            events->push_back(test::sampleEvent("alertmanager-2", kind, {{"by", std::string("student")}}));
            events->back().at = start + 40s + std::chrono::milliseconds{events->size()};
        }
        m_line->add(events);
        const auto crowds = m_line->bar()->crowds();
        QCOMPARE(crowds.size(), std::size_t(1));
        QCOMPARE(crowds.front().count, 2);
        QVERIFY(crowds.front().shown->picture == RunMark::Picture(Symbol::Cross));
    }

    void draggedToTheEndItIsLiveAgain()
    {
        play();
        auto* bar = m_line->bar();
        QTest::mouseClick(bar, Qt::LeftButton, {}, {bar->width() / 2, 24});
        QVERIFY(!m_playhead->isLive());
        QTest::mouseClick(bar, Qt::LeftButton, {}, {bar->width() - 3, 24});
        QVERIFY(m_playhead->isLive());
    }

    void byKeyboardAlone()
    {
        play();
        auto* bar = m_line->bar();
        bar->setFocus();
        const auto at = [&] {
            return std::chrono::duration_cast<std::chrono::milliseconds>(m_playhead->moment() - start).count();
        };
        QTest::keyClick(bar, Qt::Key_Left);
        QCOMPARE(at(), 90'000); // the notification
        QTest::keyClick(bar, Qt::Key_Left);
        QCOMPARE(at(), 70'000); // the alert
        QTest::keyClick(bar, Qt::Key_Right);
        QCOMPARE(at(), 90'000);
        QTest::keyClick(bar, Qt::Key_Left, Qt::ControlModifier);
        QCOMPARE(at(), 89'900);
        QTest::keyClick(bar, Qt::Key_PageUp);
        QCOMPARE(at(), 30'000); // the step before
        QTest::keyClick(bar, Qt::Key_Home);
        QCOMPARE(at(), 0);
        QTest::keyClick(bar, Qt::Key_PageDown);
        QCOMPARE(at(), 10'000);
        QTest::keyClick(bar, Qt::Key_End);
        QVERIFY(m_playhead->isLive());
        // Alt+End returns to live regardless of the focus.
        QTest::keyClick(bar, Qt::Key_Home);
        live()->setFocus();
        QTest::keyClick(live(), Qt::Key_End, Qt::AltModifier);
        QVERIFY(m_playhead->isLive());
        QCOMPARE(QApplication::focusWidget(), static_cast<QWidget*>(bar)); // the focused button is now hidden
    }

    void theButtonsGoFromMarkToMark()
    {
        play();
        QTest::mouseClick(m_line->findChild<QToolButton*>(QStringLiteral("previousMark")), Qt::LeftButton);
        QCOMPARE(m_playhead->moment(), start + 90s);
        auto* next = m_line->findChild<QToolButton*>(QStringLiteral("nextMark"));
        QTest::mouseClick(next, Qt::LeftButton);
        QVERIFY(m_playhead->isLive()); // nothing comes after the last mark
        QVERIFY(!next->isEnabled());
    }

    void theWheelGoesThroughTime()
    {
        play();
        auto* bar = m_line->bar();
        const QPointF middle(bar->width() / 2.0, 24);
        QWheelEvent up(middle, bar->mapToGlobal(middle), {}, {0, 120}, Qt::NoButton, {}, Qt::NoScrollPhase, false);
        QApplication::sendEvent(bar, &up);
        QCOMPARE(m_playhead->moment(), start + 118'800ms);
    }

    void isReadAsATime()
    {
        play();
        m_playhead->goTo(start + 70s);
        auto* spoken = QAccessible::queryAccessibleInterface(m_line->bar());
        QVERIFY(spoken);
        QCOMPARE(spoken->role(), QAccessible::Slider);
        QCOMPARE(spoken->text(QAccessible::Value),
            QStringLiteral("01:10.0, prometheus-1: InstanceDown for prometheus-2:9090 fires"));
    }

    void aMomentThatIsForgottenGivesWayToTheEarliest()
    {
        play();
        m_playhead->goTo(start + 5s);
        const QSignalSpy moved(m_playhead.get(), &Playhead::moved);
        m_playhead->setRun(start, start + 8s, start + 130s);
        QCOMPARE(m_playhead->moment(), start + 8s);
        QCOMPARE(moved.count(), 1);
    }

    void pictures_data()
    {
        QTest::addColumn<int>("mode");
        QTest::addColumn<int>("width");
        QTest::newRow("light") << int(Theme::Mode::Light) << 1100;
        QTest::newRow("dark") << int(Theme::Mode::Dark) << 1100;
        QTest::newRow("narrow") << int(Theme::Mode::Light) << 420;
    }

    void pictures()
    {
        QFETCH(int, mode);
        QFETCH(int, width);
        Theme::instance().apply(Theme::Mode(mode));
        m_line->resize(width, 48);
        play();
        m_playhead->goTo(start + 70s);
        m_line->bar()->setWindow(start + 60s, start + 90s);
        test::saveScreenshot(*m_line, QStringLiteral("time-line-%1").arg(QLatin1String(QTest::currentDataTag())));
        Theme::instance().apply(Theme::Mode::Light);
    }

private:
    /// Shows a two-minute run with two steps, a stopped node, an alert and a notification.
    void play()
    {
        m_line->show();
        QVERIFY(QTest::qWaitForWindowActive(m_line.get()));
        m_line->showGuide(test::sampleGuide());
        auto events = std::make_shared<std::vector<Event>>();
        const auto happens = [&](Duration at, const char* node, const char* kind, Fields fields) {
            events->push_back(test::sampleEvent(node, kind, std::move(fields)));
            events->back().at = start + at;
        };
        happens(10s, "student", kind::stepStarted, {{"step", std::string("predict")}});
        happens(30s, "student", kind::stepStarted, {{"step", std::string("stop")}});
        happens(40s, "prometheus-2", kind::nodeStopped, {{"by", std::string("student")}});
        happens(45s, "prometheus-1", kind::scrapeOk, {{"to", std::string("prometheus-1")}});
        happens(70s, "prometheus-1", kind::alertFiring,
            {{"alertname", std::string("InstanceDown")}, {"instance", std::string("prometheus-2:9090")}});
        happens(90s, "webhook", kind::notificationReceived,
            {{"from", std::string("alertmanager-1")}, {"status", std::string("firing")}});
        m_line->add(events);
        m_playhead->setRun(start, start, start + 120s);
    }

    QPushButton* live() const { return m_line->findChild<QPushButton*>(QStringLiteral("backToLive")); }

    static constexpr Time start{std::chrono::seconds{1'767'225'600}};
    std::unique_ptr<Playhead> m_playhead;
    std::unique_ptr<TimeLine> m_line;
};

HALAB_TEST(TimeLineTest, "time_line")
#include "time_line_test.moc"
