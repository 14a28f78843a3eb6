// Checks that resources/copyright is complete. If a source file contains a copyright notice, the notice's holder must
// be listed for that file.

#include "support/registry.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>

namespace copyright_notices {

/// A "Files" paragraph in Debian's copyright format.
struct FilesParagraph {
    QStringList patterns;
    QStringList holders; ///< The copyright holders, without the years.
};

/// Returns the value of the field `name` in a paragraph of a Debian copyright file, including its continuation lines.
QString fieldOf(const QString& paragraph, const QString& name)
{
    const QRegularExpression field("^" + name + ":(.*(?:\\n .*)*)", QRegularExpression::MultilineOption);
    return field.match(paragraph).captured(1);
}

QList<FilesParagraph> parseCopyrightFile(const QString& text)
{
    static const QRegularExpression years("^[0-9, -]*");
    QList<FilesParagraph> out;
    for (const auto& paragraph : text.split("\n\n")) {
        auto holders = fieldOf(paragraph, "Copyright").split('\n').replaceInStrings(years, QString());
        holders.removeAll(QString());
        out << FilesParagraph{fieldOf(paragraph, "Files").simplified().split(' ', Qt::SkipEmptyParts), holders};
    }
    return out;
}

/// Returns the copyright holders listed for `path`. The last matching paragraph wins, and `*` also matches slashes.
QStringList holdersOf(const QString& path, const QList<FilesParagraph>& paragraphs)
{
    const auto matchesPath = [&](const QString& pattern) {
        const auto expression = QRegularExpression::escape(pattern).replace("\\*", ".*").replace("\\?", ".");
        return QRegularExpression(QRegularExpression::anchoredPattern(expression)).match(path).hasMatch();
    };
    QStringList out;
    for (const auto& paragraph : paragraphs)
        if (std::ranges::any_of(paragraph.patterns, matchesPath))
            out = paragraph.holders;
    return out;
}

/// Finds the copyright notices in `text`, the content of the file `path`. Returns "path: notice" for each notice whose
/// copyright holder is not listed for that file in `paragraphs`.
QStringList unlistedNotices(const QString& path, const QString& text, const QList<FilesParagraph>& paragraphs)
{
    // A notice is either the copyright sign followed by a year, or the word "copyright" followed by the sign, a year or
    // a name. The placeholder "<year>" in a licence's example does not match.
    static const QRegularExpression notice("(?:(?i:copyright:?|\\(c\\)|©) *(?:19|20)[0-9]{2}|"
                                           "(?i:copyright +(?:\\(c\\)|©)) *\\w|Copyright +[A-Z]|CopyrightText[:]).*");
    QStringList out;
    for (auto matches = notice.globalMatch(text); matches.hasNext();) {
        const auto line = matches.next().captured();
        if (std::ranges::none_of(holdersOf(path, paragraphs), [&](const QString& name) { return line.contains(name); }))
            out << path + ": " + line;
    }
    return out;
}

QString readTextFile(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

/// Returns the relative paths of the files under `root`. Skips symbolic links, the top-level "data" folder, and the
/// folders of git, builds and editors. Does not call git, because a source archive is not a repository.
QStringList listSourceFiles(const QDir& root)
{
    const QStringList excluded{".git", ".cache", ".idea", ".vscode", "build", "data"};
    QStringList out;
    for (QStringList folders{root.path()}; !folders.isEmpty();) {
        const QDir folder(folders.takeLast());
        for (const auto& entry :
            folder.entryInfoList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot | QDir::NoSymLinks)) {
            const auto path = root.relativeFilePath(entry.absoluteFilePath());
            if (excluded.contains(path) || QFile::exists(entry.filePath() + "/CMakeCache.txt"))
                continue;
            if (entry.isDir())
                folders << entry.absoluteFilePath();
            else
                out << path;
        }
    }
    return out;
}

} // namespace copyright_notices

class CopyrightTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyNoticeIsListed()
    {
        using namespace copyright_notices;
        const QDir root(qEnvironmentVariable("HALAB_SOURCE_DIR"));
        const auto paragraphs = parseCopyrightFile(readTextFile(root.filePath("resources/copyright")));
        auto paths = listSourceFiles(root);
        QVERIFY(paths.removeOne("resources/copyright"));
        QStringList unlisted;
        for (const auto& path : paths)
            unlisted << unlistedNotices(path, readTextFile(root.filePath(path)), paragraphs);
        QVERIFY2(unlisted.isEmpty(), qPrintable("resources/copyright does not name:\n" + unlisted.join('\n')));
    }

    // The rows abbreviate the word "copyright" as @, so that this file contains no notice itself.
    void plantedNoticesAreFound_data()
    {
        QTest::addColumn<QString>("path");
        QTest::addColumn<QString>("text");
        QTest::addColumn<bool>("isUnnamed");
        QTest::newRow("a year") << "app/x.cpp"
                                << "// @ 2015 Somebody" << true;
        QTest::newRow("a sign") << "app/x.cpp"
                                << "/* @ (c) somebody */" << true;
        QTest::newRow("a name") << "app/x.cpp"
                                << "// @ The Authors" << true;
        QTest::newRow("SPDX") << "app/x.cpp"
                              << "# SPDX-File@Text: Somebody" << true;
        QTest::newRow("named for other files") << "app/x.cpp"
                                               << "@ 2014 Guest" << true;
        QTest::newRow("named") << "lent/deep/x.js"
                               << "@ 2014 Guest, all rights reserved" << false;
        QTest::newRow("our own") << "app/x.cpp"
                                 << "@ 2026 We" << false;
        QTest::newRow("no notice") << "app/x.cpp"
                                   << "f(c) + 2000; // see resources/copyright" << false;
    }

    void plantedNoticesAreFound()
    {
        using namespace copyright_notices;
        QFETCH(QString, path);
        QFETCH(QString, text);
        QFETCH(bool, isUnnamed);
        const auto expand = [](QString abbreviated) { return abbreviated.replace('@', "Copyright"); };
        const auto paragraphs =
            parseCopyrightFile(expand("Files: *\n@: 2026 We\n\nFiles: a lent/*\n@: 2026 We\n 2010-2014 Guest\n"));
        QCOMPARE(!unlistedNotices(path, expand(text), paragraphs).isEmpty(), isUnnamed);
    }
};

HALAB_TEST(CopyrightTest, "copyright")
#include "copyright_test.moc"
