// Tests which files .ci/file_selection.py selects for the linter, in a small repository of its own.

#include "scripts/shell.h"
#include "support/registry.h"

class LintSelectionTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void selectsChangedFilesAndTheirUsers_data()
    {
        QTest::addColumn<QString>("change");
        QTest::addColumn<QString>("selected");
        const auto row = [](const char* change, const char* selected) {
            QTest::addRow("%s", change) << change << selected;
        };
        row("true", "");
        row("echo >>app/other.cpp", "app/other.cpp");
        row("echo >>engine/old.cpp", "");
        row("echo >>engine/core/base/old.h", "app/user.cpp engine/core/base/middle.h");
        row("rm engine/core/base/middle.h", "app/user.cpp");
        row("git mv engine/core engine/labs", "");
        row("git mv engine/core engine/labs; commit; seq 99 >engine/labs/base/old.h",
            "app/user.cpp engine/labs/base/middle.h");
        row("echo >app/untracked.cpp", "app/untracked.cpp");
        for (const char* edit : {"git rev-parse HEAD >.ci/last_full_lint", "sed -i s/^./x/ .ci/last_full_lint"})
            row(edit, ".ci/last_full_lint was edited by hand. Restore it, and run `.ci/run mark`.");
        row("echo '# more' >>.clang-tidy", "app/other.cpp app/user.cpp engine/core/base/middle.h");
    }
    static void selectsChangedFilesAndTheirUsers()
    {
        if (halab::test::findInstalledProgram("python3").isEmpty())
            QSKIP("python3 is not installed");
        QFETCH(const QString, change);
        const auto result = halab::test::runBash(QStringLiteral(R"sh(
            commit() { git add -A && git -c user.name=test -c user.email=test@example.org commit -qm test; }
            git init -q 2>/dev/null; mkdir -p .ci app engine/core/base; cp "$SOURCES"/.ci/*.py .ci
            echo 'int old();' >engine/core/base/old.h; echo '#include "base/old.h"' >engine/old.cpp; touch .clang-tidy
            echo .ci >.gitignore; commit; first=$(git rev-parse HEAD)
            echo '#include "old.h"' >engine/core/base/middle.h; echo '#include "base/middle.h"' >app/user.cpp
            echo 'int other();' >app/other.cpp; commit
            (cd .ci; python3 -c "import marker; marker.write('$(git rev-parse HEAD)')")
            %1
            cd .ci; python3 -c "import argparse, file_selection as s; s.FIRST_RELEASE = s.LAST_FLAT_RELEASE = '$first'
print(*sorted(s.select_files(argparse.Namespace(all=False, commit=None), follow_includes=True)))")sh")
                                                     .arg(change));
        QTEST(QString::fromUtf8(result.out).trimmed(), "selected");
    }

    static void reportsSkippedFilesWithoutReason()
    {
        if (halab::test::findInstalledProgram("python3").isEmpty())
            QSKIP("python3 is not installed");
        const auto result = halab::test::runBash(R"sh(
            mkdir .ci; cd .ci; cp "$SOURCES"/.ci/*.py .
            printf '%s\n' '# comment' '*.md *.gone => documents' '*.awk' >unlinted.txt
            python3 -c "import file_selection as s
print(*s.find_unexplained({'docs/a.md', 'b.awk', 'web/c.mjs'}), sep='\n')" | sed 's/\. Fix.*//')sh");
        QCOMPARE(result.out,
            ".ci/unlinted.txt: *.gone matches no skipped file\n.ci/unlinted.txt: *.awk has no reason\nweb/c.mjs: no "
            "linter checks this file\n");
    }
};

HALAB_TEST(LintSelectionTest, "lint_selection")
#include "lint_selection_test.moc"
