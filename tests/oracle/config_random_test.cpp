// Random configurations, matchers and label sets, put to our reader and to amtool: verdict, message, effective
// configuration and the receivers of a label set must be the same. A failure names its seed (HALAB_SEED repeats it;
// HALAB_CASES sets how many cases).

#include "alertmanager/dispatch/route.h"
#include "oracle/check_config.h"
#include "oracle/config_random.h"
#include "support/registry.h"

namespace alertmanager = halab::alertmanager;
namespace model = halab::model;
using namespace halab::test;

class ConfigRandomTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        if (findInstalledProgram("amtool").isEmpty())
            QSKIP("amtool is not installed");
        m_seed = RandomConfig::seed();
        qInfo("seed %u", m_seed);
    }

    void routesTakeTheSameAlerts()
    {
        RandomConfig random(m_seed);
        const auto file = m_folder.filePath("routes.yml");
        for (int done = 0; done < RandomConfig::cases(300);) {
            const auto text = random.rightRoutes();
            writeFile(file, text);
            const auto config = alertmanager::loadConfig(text.toStdString(), file.toStdString(), comparedTraits());
            QVERIFY2(config, context(text + (config ? "" : config.error().message.c_str())));
            const auto tree = alertmanager::Route::build(config->route);
            for (int i = 0; i < 15; ++i, ++done) {
                const auto labels = random.labelSet();
                const auto real =
                    run(findInstalledProgram("amtool"), QStringList{"config", "routes", "test", "--config.file=" + file} + labels);
                QVERIFY2(real.code == 0, context(real.err));
                QVERIFY2(receivers(*tree, labels) == withoutLog(real.out).trimmed(),
                    context(text + labels.join(" ").toUtf8() + "\n  theirs: " + real.out.trimmed() + "\n  ours:   " +
                        receivers(*tree, labels).toUtf8()));
            }
        }
    }

    /// `halab test notifications` passes what amtool answers, and fails the same with one receiver more.
    void notificationTestsExpectWhatAmtoolSays()
    {
        constexpr int alertsATree = 5;
        RandomConfig random(m_seed + 1);
        const auto config = m_folder.filePath("tested.yml"), tests = m_folder.filePath("tests.yml");
        for (int done = 0; done < RandomConfig::cases(50); done += alertsATree) {
            const auto text = random.rightRoutes();
            writeFile(config, text);
            QByteArray cases = "tests:\n";
            for (int i = 0; i < alertsATree; ++i) {
                const auto labels = random.labelSet();
                const auto real =
                    run(findInstalledProgram("amtool"), QStringList{"config", "routes", "test", "--config.file=" + config} + labels);
                QVERIFY2(real.code == 0, context(real.err));
                const auto alert = ", alerts: [{labels: {" + labels.join(", ").replace("=", ": ").toUtf8() +
                    "}, expected_receivers: [" + QString(withoutLog(real.out)).trimmed().toUtf8();
                cases += "- {name: right" + alert + "]}]}\n- {name: wrong" + alert + ",r0]}]}\n";
            }
            writeFile(tests, cases);
            const auto ours = run(ourProgram(),
                {"test", "notifications", "--like=" + QString::fromUtf8(comparedTraits().name), "--config.file=" + config, tests});
            QVERIFY2(ours.code == 1 && !ours.err.contains(": right\n") && ours.err.count(": wrong\n") == alertsATree,
                context(text + cases + ours.err));
        }
    }

    void doubtfulConfigurationsAreJudgedAlike()
    {
        RandomConfig random(m_seed);
        std::vector<QByteArray> texts;
        for (int i = 0; i < RandomConfig::cases(600); ++i)
            texts.push_back(random.doubtful());
        const auto differences = verdictDifferences(texts);
        QVERIFY2(differences.isEmpty(), context(differences));
    }

    void effectiveConfigurationsPrintAlike()
    {
        RealPrinter real;
        if (!real.isRunning())
            QSKIP("prometheus-alertmanager is not installed");
        RandomConfig random(m_seed);
        std::vector<QByteArray> texts;
        for (int i = 0; i < RandomConfig::cases(100); ++i)
            texts.push_back(i % 2 == 0 ? random.rightRoutes() : random.doubtful());
        const auto differences = real.printDifferences(texts);
        QVERIFY2(differences.isEmpty(), context(differences));
        QVERIFY(real.compared() > 0);
    }

    void matchersAreReadAlike()
    {
        RandomConfig random(m_seed);
        std::vector<QByteArray> texts;
        for (int i = 0; i < RandomConfig::cases(1500); ++i)
            texts.push_back("route: {receiver: r, routes: [{matchers: ['" + random.matcher().replace("'", "''") +
                "']}]}\nreceivers: [{name: r}]\n");
        const auto differences = verdictDifferences(texts);
        QVERIFY2(differences.isEmpty(), context(differences));
    }

private:
    static QString receivers(const alertmanager::Route& tree, const QStringList& labels)
    {
        std::vector<model::Labels::Pair> pairs;
        for (const auto& label : labels)
            pairs.emplace_back(label.section('=', 0, 0).toStdString(), label.section('=', 1).toStdString());
        QStringList names;
        for (const auto* route : tree.match(model::Labels::from(std::move(pairs))))
            names << QString::fromStdString(route->options().receiver);
        return names.join(",");
    }

    const char* context(const QByteArray& what)
    {
        m_context = "seed " + QByteArray::number(m_seed) + "\n" + what;
        return m_context.constData();
    }

    QTemporaryDir m_folder;
    std::uint32_t m_seed = 0;
    QByteArray m_context;
};

HALAB_TEST(ConfigRandomTest, "config_random")
#include "config_random_test.moc"
