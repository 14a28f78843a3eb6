// Tests LabBundle, the shareable form of a lab: which files it collects from a folder, and which untrusted input it
// rejects.

#include "base/compression.h"
#include "base/text.h"
#include "lab/loading/lab_bundle.h"
#include "support.h"
#include "support/registry.h"

#include <QRandomGenerator>

class LabBundleTest : public QObject {
    Q_OBJECT

    using LabBundle = halab::lab::LabBundle;

    /// Returns the small test lab with `files` mounted on its node `spare`.
    static std::string labWithFiles(const std::string& files)
    {
        auto text = halab::test::lab::smallLab();
        halab::replaceAll(text, "spare: {kind: receiver}", "spare: {kind: receiver, files: {" + files + "}}");
        return text;
    }

    static std::string fileNames(const LabBundle& lab)
    {
        return halab::joined(lab.files(), " ", &LabBundle::Files::value_type::first);
    }

    std::string tempPath(const std::string& path) const { return m_folder->path().toStdString() + "/" + path; }
    halab::Disk& disk() const { return m_machine->host().disk(); }
    void writeFiles(const LabBundle::Files& files) const
    {
        for (const auto& [path, text] : files)
            QVERIFY(disk().replace(tempPath(path), text));
    }

    std::unique_ptr<halab::MachineHost> m_machine = halab::makeMachineHost();
    std::unique_ptr<QTemporaryDir> m_folder;

private Q_SLOTS:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }

    void bundlesOnlyFilesThatLabUses()
    {
        writeFiles({{"labs/a/lab.yaml",
                        labWithFiles("/a: ./conf/x.yml, /b: ../../conf/x.yml, /c: ../../conf/deep/y.yml")},
            {"labs/a/conf/x.yml", "own"}, {"conf/x.yml", "shared"}, {"conf/deep/y.yml", std::string("\0\xff\n", 3)},
            {"conf/unused.yml", ""}, {"labs/a/lab.de.yaml", "de"}, {"labs/a/notes.md", "notes"}, {"labs/a/.env", ""},
            {"labs/a/lab.yaml~", ""}, {"labs/a/lab.backup.yaml", ""}, {"labs/a/grades.csv", ""}});
        const auto lab = LabBundle::read(disk(), tempPath("labs/a"));
        QVERIFY2(lab, lab ? "" : lab.error().toString().c_str());
        QCOMPARE(fileNames(*lab), "conf/deep/y.yml conf/x.yml lab.de.yaml lab.yaml notes.md shared/conf/x.yml");
        QVERIFY(!lab->forStudents()->files().contains("notes.md"));
        QVERIFY(lab->forStudents()->digest() != lab->digest());

        const auto decoded = LabBundle::fromBytes(lab->toBytes());
        QVERIFY(decoded && decoded->digest() == lab->digest() && decoded->extractTo(disk(), tempPath("elsewhere")));
        const auto before = halab::lab::loadExercise(disk(), tempPath("labs/a"));
        const auto after = halab::lab::loadExercise(disk(), tempPath("elsewhere"));
        QVERIFY(after);
        QVERIFY(after->node("spare")->files == before->node("spare")->files);
        QVERIFY2(!decoded->extractTo(disk(), tempPath("conf")), "it wrote into a folder that has files");
    }

    void bundlesEveryCourseLab()
    {
        const auto labs = qEnvironmentVariable("HALAB_SOURCE_DIR").toStdString() + "/labs/";
        int count = 0;
        for (const auto& name : disk().list(labs)) {
            if (!name.ends_with('/'))
                continue;
            const auto lab = LabBundle::read(disk(), labs + name.substr(0, name.size() - 1));
            QVERIFY2(lab, lab ? "" : lab.error().toString().c_str());
            ++count;
        }
        QVERIFY(count > 0);
    }

    void rejectsSymlinkOutOfLabFolder_data()
    {
        QTest::addColumn<QString>("name");
        for (const char* name : {"lab.yaml", "notes.md", "lab.fr.yaml", "x.yml"})
            QTest::newRow(name) << name;
    }
    void rejectsSymlinkOutOfLabFolder()
    {
        QFETCH(QString, name);
        writeFiles(
            {{"a/lab.yaml", labWithFiles("/a: x.yml")}, {"a/x.yml", ""}, {"private", labWithFiles("/a: x.yml")}});
        QFile::remove(m_folder->filePath("a/" + name));
        QVERIFY(QFile::link(m_folder->filePath("private"), m_folder->filePath("a/" + name)));
        const auto lab = LabBundle::read(disk(), tempPath("a"));
        QVERIFY(!lab);
        QVERIFY2(lab.error().message.contains("outside the lab"), lab.error().message.c_str());
    }

    void rejectsInvalidFile_data()
    {
        QTest::addColumn<QByteArray>("path");
        QTest::addColumn<int>("bytes");
        QTest::addColumn<QString>("expectedText");
        for (const char* path : {"../x", "/x", "a/../../x", ".env", "a/.git/config", "a//b", "a/", "", "a\\b", "a\nb"})
            QTest::addRow("path %s", QByteArray(path).toPercentEncoding().constData())
                << QByteArray(path) << 1 << "cannot be passed on";
        QTest::newRow("long") << QByteArray(LabBundle::pathBytesMax + 1, 'a') << 1 << "cannot be passed on";
        QTest::newRow("below a file") << QByteArray("lab.yaml/x") << 1 << "both a file and a folder";
        QTest::newRow("large") << QByteArray("x") << int(LabBundle::bytesMax) << "larger than 4 MiB";
        QTest::newRow("no lab") << QByteArray("lab.yaml") << 1 << "lab.yaml:1:1";
    }
    void rejectsInvalidFile()
    {
        QFETCH(QByteArray, path);
        QFETCH(int, bytes);
        QFETCH(QString, expectedText);
        LabBundle::Files files{{"lab.yaml", labWithFiles("")}};
        files[path.toStdString()] = std::string(std::size_t(bytes), 'x');
        const auto lab = LabBundle::fromFiles(files);
        QVERIFY(!lab);
        QVERIFY2(QString::fromStdString(lab.error().toString()).contains(expectedText), lab.error().toString().c_str());
    }

    void rejectsOutsideReferencesAndExceededLimits()
    {
        QVERIFY(!LabBundle::fromFiles({{"lab.yaml", labWithFiles("/a: ../lab/x")}, {"x", ""}}));
        LabBundle::Files files{{"lab.yaml", labWithFiles("")}};
        while (files.size() < LabBundle::filesMax)
            files[std::to_string(files.size())] = "";
        QVERIFY(LabBundle::fromFiles(files));
        files["one more"] = "";
        QVERIFY(!LabBundle::fromFiles(files));
        const auto oversized = LabBundle::fromBytes(halab::gzip(std::string(LabBundle::packedBytesMax + 1, ' ')));
        QVERIFY(!oversized && oversized.error().kind == halab::ErrorKind::Limit);
    }

    /// A truncated bundle must be rejected. A bundle with one changed byte may be accepted, but must then serialize
    /// back to exactly the changed bytes.
    void corruptedBundleIsRejectedOrRoundTrips()
    {
        const auto lab = LabBundle::fromFiles({{"a.yml", "a: 1"}, {"lab.yaml", labWithFiles("/a: a.yml")}});
        const auto plain = *halab::gunzip(lab->toBytes(), LabBundle::packedBytesMax);
        QRandomGenerator random(1);
        for (int i = 0; i < 400; ++i) {
            const auto offset = random.bounded(quint32(i % 2 == 0 ? 40 : plain.size()));
            QVERIFY(!LabBundle::fromBytes(halab::gzip(plain.substr(0, offset))));
            auto changed = plain;
            changed[offset] = " \n-9:{x/"[random.bounded(8)];
            if (const auto accepted = LabBundle::fromBytes(halab::gzip(changed)))
                QCOMPARE(*halab::gunzip(accepted->toBytes(), LabBundle::packedBytesMax), changed);
        }
    }

    /// Damages each line of lab.yaml in turn, and checks that every error starts with the file name. The loader
    /// validates names and points even after other errors, so it must cope with incomplete steps.
    void errorsHaveLocationsWhicheverLineIsDamaged_data()
    {
        QTest::addColumn<QString>("name");
        for (const char* name : {"build-a-pair", "page-twice"})
            QTest::newRow(name) << name;
    }
    void errorsHaveLocationsWhicheverLineIsDamaged()
    {
        QFETCH(QString, name);
        const auto folder = qEnvironmentVariable("HALAB_SOURCE_DIR") + "/labs/" + name;
        const auto originalFiles = LabBundle::read(disk(), folder.toStdString())->files();
        const auto lines = halab::splitAt(originalFiles.at("lab.yaml"), '\n');
        for (std::size_t i = 0; i < lines.size(); ++i) {
            const auto colon = lines[i].find(": ");
            auto changed = lines;
            changed[i] = colon == std::string::npos || i % 2 == 0 ? "" : lines[i].substr(0, colon) + ": [x]";
            auto files = originalFiles;
            files["lab.yaml"] = halab::joined(changed, "\n") + "unknown: 1\n";
            const auto lab = LabBundle::fromFiles(files);
            QVERIFY(!lab);
            for (const auto& line : halab::splitAt(lab.error().toString(), '\n'))
                QVERIFY2(line.starts_with("lab/lab.yaml:"), line.c_str());
        }
    }
};

HALAB_TEST(LabBundleTest, "lab_bundle")

#include "lab_bundle_test.moc"
