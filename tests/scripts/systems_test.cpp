// Tests where the README's scripts get their dependencies, and how they share them.

#include "scripts/fake_system.h"
#include "support/registry.h"

#include <QRegularExpression>

using namespace halab::test;

class ScriptsSystemsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void usesFirstSourceThatWorks_data()
    {
        QTest::addColumn<QString>("system");
        QTest::addColumn<QString>("script");
        QTest::addColumn<QString>("expected");
        QTest::addColumn<QString>("unexpected");
        for (const char* script : {"./run.sh", "./test.sh", "./install.sh --prefix here"}) {
            const auto row = [script](const char* system, const char* expected, const char* unexpected) {
                QTest::addRow("%s: %s", script, system) << system << script << expected << unexpected;
            };
            const char* fromConda = "downloads about.*creates.*--override-channels --channel conda-forge "
                                    "clangxx.*configures.*environment/bin/clang";
            row("root; apt 6.4.2; tools 1; conda conda", "apt-get did install.*configures", "creates");
            row("root; apt 6.4.2 100; tools 0", "configures", "creates");
            row("apt 6.4.2; tools 0; conda conda", "configures", "creates|apt-get did");
            row("tools 0", "configures", "apt");
            row("root; apt 6.2.4; tools 1; conda mamba", fromConda, "apt-get did install");
            row("root; apt 6.4.2; gcc 12.2.0; tools 1; conda mamba", fromConda, "apt-get did install");
            row("root; apt 6.4.2; gcc 14.2.0", "GCC 16 and CMake 4.4 are not both installed.*micromamba", "sudo");
            row("conda micromamba", fromConda, "#");
            row("conda conda", fromConda, "#");
            row("fake conda false; fake dnf false", "could not create.*sudo dnf install", "configures");
            row("fake pacman false", "sudo pacman -S", "configures");
            row("fake zypper false; tools 1", "build/probe/log.txt.*sudo zypper install", "configures");
            row("apt 6.4.2", "sudo apt-get install g\\+\\+", "apt-get did");
            row("root; apt 6.2.4+dfsg", "Qt 6.2.4, which is too old.*micromamba", "sudo");
            row("root; apt '(none)'", "offers no Qt 6", "sudo");
        }
        QTest::newRow("package") << "true"
                                 << "./install.sh"
                                 << "no apt.*--prefix"
                                 << "configures";
        QTest::newRow("web app") << "root; apt 6.2.4"
                                 << "web/build.sh"
                                 << "too old.*Debian 12 or 13"
                                 << "did install";
        QTest::newRow("second run") << "conda conda"
                                    << "./run.sh >log 2>&1 || ./test.sh"
                                    << "configures"
                                    << "creates";
        QTest::newRow("installed libraries") << "conda conda"
                                             << "./install.sh --prefix here"
                                             << "RPATH=\\S*/here/lib/halab/environment/lib"
                                             << "build/environment";
    }
    static void usesFirstSourceThatWorks()
    {
        QFETCH(const QString, system);
        QFETCH(const QString, script);
        QFETCH(const QString, expected);
        QFETCH(const QString, unexpected);
        const auto result = runOnSystem(system, script);
        const auto output = QString::fromUtf8(result.out).simplified();
        QCOMPARE(result.code, 1);
        QVERIFY2(output.contains(QRegularExpression(expected)), result.out.constData());
        QVERIFY2(!output.contains(QRegularExpression(unexpected + "|not found")), result.out.constData());
    }

    static void waitsForLockOfApt_data()
    {
        QTest::addColumn<QString>("lock");
        QTest::addColumn<QString>("setup");
        for (const QString lock : {"lists/lock", "archives/lock", "dpkg/lock", "dpkg/lock-frontend"})
            QTest::newRow(qPrintable(lock)) << lock << "echo $holder >held";
        QTest::newRow("taken after the check") << "lists/lock"
                                               << "echo $holder >next";
    }
    /// The fake sleep releases the lock.
    static void waitsForLockOfApt()
    {
        QFETCH(const QString, lock);
        QFETCH(const QString, setup);
        const QString system = "holder='updater 42 /" + lock + R"sh('; : >held; : >next; root; apt 6.4.2; tools 1
            fake apt-config 'echo lists=/lists/ archives=/archives/ status_file=/dpkg/status'
            fake lslocks 'echo other 7 /run/lock; cat held'; fake sleep ': >held; : >next'
            fake apt-get 'cat next >>held; [ ! -s held ] || exit 100; echo apt-get did $1 >&2'; )sh";
        const auto output = runOnSystem(system + setup, "./test.sh").out;
        QVERIFY2(output.contains("(updater, process 42)\napt-get did update\napt-get did install"), output.constData());
    }

    static void buildsThatShareFolderTakeTurns_data()
    {
        QTest::addColumn<QString>("script");
        QTest::addColumn<QString>("folder");
        QTest::newRow("chroot") << "tests/systems/run.sh trixie --web --folder=."
                                << "trixie/system";
        QTest::newRow("unpacked Qt") << "web/build.sh"
                                     << "halab/web";
    }
    /// The test holds the lock first. The fake mount and tar, which would change the folder, end the script.
    static void buildsThatShareFolderTakeTurns()
    {
        QFETCH(const QString, script);
        QFETCH(const QString, folder);
        const QString system = "export shared=" + folder + R"sh(
            export HALAB_SYSTEMS_INSIDE=1 XDG_CACHE_HOME=$PWD HALAB_QT_WASM=environment.yml
            cp -r "$SOURCES/tests/systems" tests; ln -s "$(command -v flock)" bin; mkdir -p $shared
            root; apt 6.4.2; fake dpkg-query 'echo "ii , iproute2, rsync, zstd,"'
            for tool in mount tar; do fake $tool 'flock -n $shared.lock cat /dev/null || echo locked; exit 1'; done
            exec 9>$shared.lock; flock 9)sh";
        const auto result = runOnSystem(system, script + " 9>&- | { read -r word _; echo $word; flock -u 9; cat; }");
        QVERIFY2(result.out.startsWith("Waiting\nlocked\n"), result.out.constData());
    }
};

HALAB_TEST(ScriptsSystemsTest, "systems")
#include "systems_test.moc"
