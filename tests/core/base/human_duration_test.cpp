#include "base/human_duration.h"
#include "support/registry.h"

#include <map>

class HumanDurationTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void choosesUnitsAndPrecision()
    {
        using namespace std::chrono_literals;
        const std::map<halab::Duration, std::string> cases{{0s, "0 s"}, {420us, "0.4 ms"}, {89400us, "89 ms"},
            {999600us, "1 s"}, {6740ms, "6.7 s"}, {15s, "15 s"}, {59960ms, "1 min"}, {75s, "1 min 15 s"},
            {3599600ms, "1 h"}, {125min, "2 h 5 min"}, {-90s, "-1 min 30 s"}};
        for (const auto& [duration, text] : cases)
            QCOMPARE(halab::formatHumanDuration(duration), text);
    }
};

HALAB_TEST(HumanDurationTest, "human_duration")

#include "human_duration_test.moc"
