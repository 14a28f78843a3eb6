// A heavy query: the window stays as fluid as before, tells that it waits, and can take the question back.
// On loopback: in the simulated world a query takes no time of the lab, and nothing can come in between.

#include "app/expression_lab.h"
#include "app/thread_cpu_timer.h"
#include "gui/inspector/query/answer_texts.h"
#include "support/real_time.h"

#include <QHeaderView>
#include <QLabel>
#include <QTimer>

#include <algorithm>

using namespace halab;
using namespace halab::app;
using test::LabWindow;

namespace {

/// Turns of the window's event loop, and how long its thread worked in the longest of them.
class Pulse : public QObject {
    Q_OBJECT

public:
    Pulse()
    {
        connect(&m_timer, &QTimer::timeout, this, [this] {
            m_longest = std::max(m_longest, m_watch.restart());
            ++m_turns;
        });
        m_timer.start(10);
    }

    /// Waits for so many turns, if they come at all.
    bool turns(int count) const
    {
        return test::waitFor([&] { return m_turns >= count; });
    }
    qint64 longestMs() const { return m_longest; }

private:
    QTimer m_timer;
    test::ThreadCpuTimer m_watch;
    int m_turns = 0;
    qint64 m_longest = 0;
};

/// Costs many seconds, of whoever evaluates it: 36,000 times the median of 36,000 values.
const QString heavy = QStringLiteral("quantile_over_time(0.5, quantile_over_time(0.5, vector(time())[1h:100ms])[1h:100ms])");

/// Generous: a query on the window's thread would take all of its seconds in one turn.
constexpr qint64 turnMaxMs = 500;

} // namespace

class ExpressionHeavyTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void cleanupTestCase() { m_lab.end(); }

    void theWindowStaysFluidAndCancels()
    {
        auto& t = m_lab.begin();
        t.evaluate(QStringLiteral("up"));
        QVERIFY(t.student.waitFor([&] { return t.page().table()->isVisible(); }));
        t.write(heavy);
        if (t.editor().isPopupVisible())
            t.key(Qt::Key_Escape);
        Pulse pulse;
        t.key(Qt::Key_Return);
        auto* cancel = t.page().findChild<QPushButton*>(QStringLiteral("cancelQuery"));
        QVERIFY2(t.student.waitFor([&] { return cancel->isVisible(); }),
            qPrintable(t.status() + t.messageTitle() + t.message()));
        QVERIFY(!t.student.find<QPushButton>(QStringLiteral("evaluate")));
        QVERIFY(pulse.turns(100));
        qInfo("longest turn of the window's thread during the query: %lld ms", static_cast<long long>(pulse.longestMs()));
        QVERIFY(pulse.longestMs() < turnMaxMs);
        QVERIFY2(t.page().isRunning(), "the query was not heavy enough for this test");
        QVERIFY(!t.page().table()->isVisible()); // it answers another question
        t.lab.pictures(QStringLiteral("expression-running"));
        t.student.click(cancel);
        QVERIFY(!t.page().isRunning());
        QVERIFY(!cancel->isVisible());
        QVERIFY2(t.status().startsWith(QStringLiteral("Cancelled after")), qPrintable(t.status()));
        t.lab.picture(QStringLiteral("expression-cancelled"));
        // The node is there for the next question; nothing of the old one comes back.
        t.evaluate(QStringLiteral("count(up)"));
        QVERIFY(t.student.waitFor(
            [&] { return t.table().rowCount() == 1 && t.table().index(0, 1).data().toString() == u"4"; }));
    }

    /// Esc in the editor takes the question back too; and another question takes the place of the first.
    void anotherQuestionEndsTheFirst()
    {
        auto& t = m_lab.begin();
        t.evaluate(heavy);
        QVERIFY(t.page().isRunning());
        t.evaluate(QStringLiteral("vector(7)"));
        QVERIFY(t.student.waitFor(
            [&] { return t.table().rowCount() == 1 && t.table().index(0, 1).data().toString() == u"7"; }));
        // From the editor, and from everywhere else on the page.
        for (QWidget* from : std::initializer_list<QWidget*>{
                 &t.editor(), t.page().findChild<QLineEdit*>(QStringLiteral("expressionEnd"))}) {
            t.evaluate(heavy);
            QVERIFY(t.page().isRunning());
            QTest::keyClick(from, Qt::Key_Escape);
            QVERIFY(!t.page().isRunning());
        }
    }

    /// Another node's page is shown meanwhile; the answer waits where it was asked for.
    void theAnswerStaysWithItsNode()
    {
        auto& t = m_lab.begin();
        t.evaluate(QStringLiteral("up"));
        t.look(QStringLiteral("prometheus-2"));
        t.evaluate(QStringLiteral("vector(2)"));
        QVERIFY(t.answered());
        QCOMPARE(t.table().rowCount(), 1);
        t.look(QStringLiteral("prometheus-1"));
        QVERIFY(t.student.waitFor([&] { return t.table().rowCount() == 4; }));
    }

    /// The last one: it changes the lab.
    void theNodeIsKilledMeanwhile()
    {
        auto& t = m_lab.begin();
        t.evaluate(heavy);
        QVERIFY(t.page().isRunning());
        t.student.chooseFromMenu(QStringLiteral("prometheus-1"), QStringLiteral("Kill"));
        QVERIFY2(t.student.waitFor([&] { return t.messageTitle() == u"prometheus-1 is not running"; }),
            qPrintable(t.messageTitle() + t.message()));
        QVERIFY(!t.page().isRunning());
    }

private:
    test::SharedExpressionLab m_lab{test::ExpressionLab::World::Loopback};
};

HALAB_REAL_TIME_TEST(ExpressionHeavyTest, "expression_heavy")
#include "expression_heavy_test.moc"
