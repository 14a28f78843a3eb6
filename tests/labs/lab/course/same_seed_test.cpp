// Tests that in each lab the same seed gives the same trace. The solution must also pass with each tested seed, by
// default 5 and 6. The first run is recorded, which must not change its trace, and its recording is regraded.
// The second run has nonsense for every translated text and no cached drills, which must not change its trace either.

#include "lab/recording/recording_helpers.h"
#include "lab/runner/lab_drill_cache.h"
#include "lab/solved_labs.h"
#include "support/nonsense_language.h"
#include "support/registry.h"

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

class SameSeedTest : public QObject {
    Q_OBJECT

    void useOtherConditions(bool isOn)
    {
        halab::test::useNonsenseLanguage(isOn);
        halab::lab::setLabDrillCache(isOn ? nullptr : m_drillCache);
    }

    std::shared_ptr<halab::drill::RunCache> m_drillCache = halab::lab::labDrillCache();

private Q_SLOTS:
    void cleanup() { useOtherConditions(false); }

    void sameSeedGivesSameTrace_data() { lt::addSweptLabAndTimingRows(); }

    /// Verifies that two runs of a lab with the same seed produce the same trace. Uses the seeds 5 and 6. With
    /// HALAB_SEEDS=200, also runs the seeds from 7 to 199.
    void sameSeedGivesSameTrace()
    {
        QFETCH(QString, lab);
        QFETCH(QString, timing);
        std::vector<std::uint64_t> digests;
        bool hasCluster = false; // without gossip, the seed has no effect
        std::vector<std::uint64_t> seeds{5, 5, 6};
        for (int extraSeed = 7; extraSeed < qEnvironmentVariableIntValue("HALAB_SEEDS"); ++extraSeed)
            seeds.push_back(std::uint64_t(extraSeed));
        for (const auto seed : seeds) {
            useOtherConditions(digests.size() == 1);
            const auto session = lt::openSimulated(lab, timing, seed, digests.empty());
            QVERIFY(session);
            QVERIFY2(lt::playSolved(*session, 60min), lt::describe(*session).constData());
            QVERIFY2(session->runner().verdict() == halab::lab::ExerciseVerdict::Pass,
                ("seed " + std::to_string(seed) + "\n" + lt::describe(*session).toStdString()).c_str());
            digests.push_back(session->world().trace().digest());
            if (digests.size() == 1)
                lt::recorded::verifyRegradeMatchesRun(*session);
            for (const auto& node : session->snapshot().nodes)
                hasCluster = hasCluster || node.kind == halab::lab::NodeKind::Alertmanager;
        }
        QCOMPARE(digests[0], digests[1]);
        const bool isPrologue = QByteArray(QTest::currentDataTag()).startsWith("why-two"); // its two never gossip
        QCOMPARE(digests[0] != digests[2], hasCluster && !isPrologue);
    }
};

HALAB_TEST(SameSeedTest, "same_seed")
#include "same_seed_test.moc"
