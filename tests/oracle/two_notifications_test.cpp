// Reproduces common causes of duplicate or missing notifications with real Alertmanagers. `halab explain` must name the
// cause or state that the logs are inconclusive, and its notification counts must be consistent with what arrived.

#include "oracle/explained_faults.h"
#include "oracle/explained_matters.h"
#include "support/real_time.h"

using namespace halab::test;

class TwoNotificationsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// Runs all scenarios concurrently.
    void initTestCase()
    {
        if (installed("prometheus-alertmanager").isEmpty() || !QFileInfo::exists(ourProgram()))
            QSKIP("needs a real prometheus-alertmanager and our halab");
        m_scenes.push_back(sceneOfMatters());
        for (const auto& fault : ::faults()) {
            const auto mood = [until = fault.until](const QByteArray&, int) { return Pager::Answer{.until = until}; };
            const bool areTwo = fault.cause == QByteArray("two-configurations");
            const auto other = [](int pager) { return configuration(pager, "job, alertname"); };
            m_scenes.push_back(std::make_unique<Scene>(
                fault.name, mood, [](int pager) { return configuration(pager, "job"); },
                areTwo ? Scene::Configuration(other) : Scene::Configuration()));
            fault.play(*m_scenes.back());
        }
        play(m_scenes, 3 * hangLimit);
    }

    void matters_data()
    {
        QTest::addColumn<int>("number");
        for (int i = 0; const auto& matter : ::matters())
            QTest::newRow(matter.job) << i++;
    }
    void matters()
    {
        QFETCH(int, number);
        const auto matter = ::matters().at(static_cast<std::size_t>(number));
        auto& scene = *m_scenes.front();
        QVERIFY2(scene.isOver(), why(scene, matter.job));
        const int received = scene.pager.received(matter.job);
        QVERIFY2(matter.came < 0 || received == matter.came, why(scene, matter.job));
        const Told told(scene.stories, matter.job);
        QVERIFY2(told.causes.join(' ') == matter.causes, why(scene, matter.job));
        // Skip jobs whose notifications span two routes or alerts, and jobs that may have notifications in flight when
        // the pair is killed.
        if (const QByteArrayList others{"twice", "pair", "never", "long"}; !others.contains(matter.job))
            QVERIFY2(received >= told.accepted && received <= told.accepted + told.uncertain, why(scene, matter.job));
    }

    void faults_data()
    {
        QTest::addColumn<int>("number");
        for (int i = 0; const auto& fault : ::faults())
            QTest::newRow(fault.name) << i++;
    }
    void faults()
    {
        QFETCH(int, number);
        const auto fault = ::faults().at(static_cast<std::size_t>(number));
        auto& scene = *m_scenes.at(static_cast<std::size_t>(number) + 1);
        QVERIFY2(scene.isOver(), why(scene));
        QVERIFY2(scene.pager.received("app") == 2, why(scene));
        QVERIFY2(Told(scene.stories, "app").causes == QStringList(fault.cause), why(scene));
    }

private:
    static QByteArray configuration(int pager, const QByteArray& labels)
    {
        return "route: {receiver: app, group_by: [" + labels +
            "], group_wait: 1s, group_interval: 1m, repeat_interval: 1h}\n"
            "receivers: [{name: app, webhook_configs: [{url: 'http://" +
            local(pager).toUtf8() + "/app'}]}]\n";
    }

    /// Returns diagnostics for a failed check on `job`. The pointer is valid until the next call.
    const char* why(Scene& scene, const QString& job = "app")
    {
        m_why = "it waits until " + scene.waitsUntil() + "\n" + scene.pair[0].log();
        if (!scene.isOver())
            return m_why.constData();
        QByteArrayList lines;
        for (bool isAbout = false; const auto& line : scene.pair.page().split('\n')) {
            if (!line.isEmpty() && !line.startsWith(' '))
                isAbout = line.contains("job=\"" + job.toUtf8() + "\"");
            if (isAbout)
                lines << line;
        }
        m_why = QByteArray::number(scene.pager.received(job.toUtf8())) + " came\n" + lines.join('\n');
        return m_why.constData();
    }

    std::vector<std::unique_ptr<Scene>> m_scenes;
    QByteArray m_why;
};

HALAB_REAL_TIME_TEST(TwoNotificationsTest, "two_notifications")
#include "two_notifications_test.moc"
