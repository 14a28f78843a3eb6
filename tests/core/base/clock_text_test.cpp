#include "base/clock_text.h"
#include "support/registry.h"

#include <limits>

class ClockTextTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void formatsTime_data()
    {
        QTest::addColumn<double>("seconds");
        QTest::addColumn<int>("decimals");
        QTest::addColumn<bool>("showsHours");
        QTest::addColumn<QString>("cutOff");
        QTest::addColumn<QString>("rounded");
        const auto row = [](const char* name, double seconds, int decimals, bool showsHours, const char* cutOff,
                             const char* rounded) {
            QTest::newRow(name) << seconds << decimals << showsHours << cutOff << rounded;
        };
        row("whole seconds", 108.6, 0, false, "01:48", "01:49");
        row("just before a minute", 59.96, 1, false, "00:59.9", "01:00.0");
        row("no exact double", 1.005, 3, false, "00:01.005", "00:01.005");
        row("a leading zero in the fraction", 0.05, 2, false, "00:00.05", "00:00.05");
        row("just before an hour", 3599.99, 1, true, "59:59.9", "1:00:00.0");
        row("without hours", 3708, 0, false, "61:48", "61:48");
        row("negative", -5, 1, true, "00:00.0", "00:00.0");
        row("not a number", std::numeric_limits<double>::quiet_NaN(), 0, true, "00:00", "00:00");
    }
    void formatsTime()
    {
        QFETCH(const double, seconds);
        QFETCH(const int, decimals);
        QFETCH(const bool, showsHours);
        const std::chrono::duration<double> elapsed{seconds};
        const halab::ClockFormat format{.decimals = decimals, .showsHours = showsHours};
        QTEST(QString::fromStdString(halab::formatClock(elapsed, format)), "cutOff");
        QTEST(QString::fromStdString(halab::formatRoundedClock(elapsed, format)), "rounded");
    }
};

HALAB_TEST(ClockTextTest, "clock_text")

#include "clock_text_test.moc"
