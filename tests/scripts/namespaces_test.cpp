// Tests the error message of `halab run --runtime=binaries` on a system that does not allow user namespaces. The
// message must name the sysctl setting to change.

#include "scripts/shell.h"
#include "support/registry.h"

using namespace halab::test;

class ScriptsNamespacesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// If no user namespace can be created, halab's error must name the sysctl user.max_user_namespaces. The test sets
    /// this limit to 0, but only inside a namespace of its own.
    void errorNamesSysctlLimit()
    {
        const QString limited = "unshare -Urn sh -c 'echo 0 >/proc/sys/user/max_user_namespaces && \"$@\"' _ ";
        if (runBash(limited + "true").code != 0)
            QSKIP("this system allows no user namespace with limits of its own");
        const auto result =
            runBash("XDG_DATA_HOME=$PWD " + limited + "\"$BIN/halab\" run silence-sync --runtime=binaries");
        QVERIFY2(result.code != 0 && result.out.contains("sysctl user.max_user_namespaces="), result.out.constData());
    }
};

HALAB_TEST(ScriptsNamespacesTest, "namespaces")
#include "namespaces_test.moc"
