// Tests the cluster folders generated from a user's files: the same files map to the same folder, and a folder that the
// user has edited is not overwritten.

#include "app/user_config_folder.h"
#include "common/open_cluster.h"
#include "support/registry.h"

#include <QDateTime>
#include <QTest>

using namespace halab;
using test::UserConfigFolder;

class WrittenClustersTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_dataHome = std::make_unique<QTemporaryDir>();
        qputenv("XDG_DATA_HOME", m_dataHome->path().toLocal8Bit());
    }
    void cleanup() { qunsetenv("XDG_DATA_HOME"); }

    void keepsCopiesPrivate()
    {
        const UserConfigFolder files;
        const QFileInfo parent(QFileInfo(generateClusterFolder(files.writeCompose())).path());
        QVERIFY(parent.isDir() && !parent.permission(QFile::ExeGroup) && !parent.permission(QFile::ExeOther));
    }

    void doesNotRewriteUnchangedFiles()
    {
        const UserConfigFolder files;
        const auto first = generateClusterFolder(files.writeCompose());
        const auto lab = first + "/lab.yaml";
        QVERIFY(QFileInfo::exists(lab));
        const auto longAgo = QDateTime::currentDateTime().addDays(-1);
        {
            QFile file(lab);
            QVERIFY(file.open(QIODevice::ReadWrite) && file.setFileTime(longAgo, QFileDevice::FileModificationTime));
        }
        QCOMPARE(generateClusterFolder(files.path() + "/compose.yaml"), first);
        QCOMPARE(QFileInfo(lab).lastModified(), longAgo);

        files.write(QStringLiteral("conf/rules.yml"), "groups: []\n");
        QCOMPARE(generateClusterFolder(files.path() + "/compose.yaml"), first);
        QCOMPARE(UserConfigFolder::read(first + "/conf/rules.yml"), QByteArray("groups: []\n"));
    }

    void preservesEditedFolder()
    {
        const UserConfigFolder files;
        const auto path = files.writeCompose();
        const auto first = generateClusterFolder(path);
        QFile lab(first + "/lab.yaml");
        QVERIFY(lab.open(QIODevice::Append) && lab.write("# mine\n") > 0);
        lab.close();
        const auto second = generateClusterFolder(path);
        QVERIFY(second != first);
        QVERIFY(UserConfigFolder::read(first + "/lab.yaml").endsWith("# mine\n"));
        QCOMPARE(generateClusterFolder(path), second);
    }

private:
    /// Opens `path` as a cluster and returns the generated folder, or "error: …".
    static QString generateClusterFolder(const QString& path)
    {
        const auto folder = app::openAsCluster({path.toStdString()}, nullptr);
        return folder ? QString::fromStdString(*folder) : "error: " + QString::fromStdString(folder.error().toString());
    }

    std::unique_ptr<QTemporaryDir> m_dataHome;
};

HALAB_TEST(WrittenClustersTest, "written_clusters")
#include "written_clusters_test.moc"
