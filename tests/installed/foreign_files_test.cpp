// Gives every output flag of every command a file that HA Lab has not written, and edits exports before replacing them.

#include "scripts/shell.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <vector>

class ForeignFilesTest : public QObject {
    Q_OBJECT

    struct Output {
        const char* command;
        const char* file;
        int refusalCode;
        const char* foreignContent = "route: {receiver: pager}";
        bool replacesEmptyFile = true;
    };
    static std::vector<Output> outputs()
    {
        const char* junit = "<testsuites><testsuite/></testsuites>";
        return {{"run silence-sync --runtime=simulated --solve --record=out.yml", "out.yml", 2},
            {"run silence-sync --timing=classroom --slides=out.pdf", "out.pdf", 2, "%PDF-1.4 /Creator (Impress)"},
            {"grade silence-sync --runtime=simulated --junit=out.xml", "out.xml", 2, junit},
            {"test rules rule-tests.yml --junit=out.xml", "out.xml", 1, junit},
            {"test notifications notifications/tests.yml --junit=out.xml", "out.xml", 1, junit},
            {"draw silence-sync --output=out.svg", "out.svg", 2,
                "<svg xmlns=\"http://www.w3.org/2000/svg\" font-family=\"Inter, sans-serif\"/>"},
            {"draw silence-sync --output=out.png", "out.png", 2}, {"report run.halab --output=out.pdf", "out.pdf", 2},
            {"report run.halab --format=html", "run.html", 2, "<!DOCTYPE html>"},
            {"drill lose-one-prometheus --save=out", "out", 2, "mine", false},
            {"export silence-sync --replace --output=out", "out", 1, "mine", false},
            {"export silence-sync --replace --output=dir", "dir/README.md", 1, "mine", false},
            {"pack silence-sync --folder=. --replace --output=dir", "dir/index.html", 1, "mine", false},
            {"pack silence-sync --folder=. --replace --scorm --output=out.zip", "out.zip", 1, "PK", false},
            {"new ./dir", "dir/lab.yaml", 1, "mine", false}};
    }

    /// Runs `script`, which fails at its first failing command. `fails CODE COMMAND` expects that exit code.
    static void verifyScript(const QString& script)
    {
        const auto result =
            halab::test::runBash(R"sh(
            PATH=$BIN:$PATH; mkdir dir; cp -r "$SOURCES/tests/deployments/deploy/notifications" .
            cp "$SOURCES/tests/labs/lab/recordings/version-1.halab" run.halab; echo 'tests: []' >rule-tests.yml
            fails() { code=0; "${@:2}" || code=$?; [ $code = "$1" ]; }
            write() { halab export lose-one-prometheus --target=compose --no-trial --replace --output=x "$@" >said; }
            set -x
        )sh" + script);
        QVERIFY2(result.code == 0, result.out.right(900).constData());
    }

private Q_SLOTS:
    static void replacesOnlyEarlierOutputs_data()
    {
        QTest::addColumn<QString>("script");
        for (const auto& output : halab::test::sampleOf(outputs())) {
            QString script = "echo '%3' | tee %2 >before; fails %4 halab %1 2>said; cat said; grep -qF ${file%/*} "
                             "said; cmp before %2";
            if (output.replacesEmptyFile)
                script += "; : >%2; halab %1; [ -s %2 ]; halab %1";
            if (output.replacesEmptyFile && !QString(output.command).contains("--record")) // the user adds a note
                script +=
                    "; printf '~' | dd of=%2 bs=1 seek=60 conv=notrunc; cp %2 before; fails %4 halab %1; cmp before %2";
            QTest::newRow(output.command)
                << script.prepend("file=%2; ")
                       .arg(output.command, output.file, output.foreignContent, QString::number(output.refusalCode));
        }
    }
    static void replacesOnlyEarlierOutputs()
    {
        QFETCH(const QString, script);
        verifyScript(script);
    }

    static void preservesUsersWork_data()
    {
        QTest::addColumn<QString>("script");
        QTest::newRow("an empty input as the output") << R"sh(
            : >script; ln -s script link
            fails 2 halab run silence-sync --runtime=simulated --script=script --record=link; [ ! -s script ])sh";
        QTest::newRow("silences that amtool has saved") << R"sh(
            printf 'silence alertmanager-1 a=b\nsilences.save alertmanager-1\n' >script
            save() { halab run silence-sync --runtime=simulated --script=script >said 2>&1 || true; }
            save; save; grep 'Saved to' said; sed 's|.savedBy.:.HA Lab.,||' silences.json >before
            cp before silences.json; save; grep 'already exists' said; cmp before silences.json)sh";
        QTest::newRow("an export as its own output") << R"sh(
            write; cp -r x before; halab export ./x/ --no-trial --replace --output=x; diff -r before x
            fails 1 halab export x/conf --no-trial --replace --output=x; diff -r before x)sh";
        QTest::newRow("an export that the terminal saves") << R"sh(
            write; sed -i 's/for: .*/for: 7m/' x/conf/rules.yml; cp -r x before
            printf 'set %s /etc/alertmanager/alertmanager.yml route.group_wait 47s\n' alertmanager-{1,2} >script
            echo save >>script; halab run x --runtime=simulated --script=script
            grep 'group_wait: 47s' x/conf/alertmanager.yml; cmp {before,x}/conf/rules.yml; cmp {before,x}/compose.yaml)sh";
        QTest::newRow("a clone with core.autocrlf") << R"sh(
            write; git init -q x; git -C x add -A; git -C x -c user.name=a -c user.email=a@example.org commit -qm export
            git clone -q -c core.autocrlf=true x clone; diff -r -x .git x clone)sh";
        QTest::newRow("no edit") << R"sh(
            write; write --timing=lab; mv x replaced; write --timing=lab; diff -r replaced x)sh";
        QTest::newRow("only the user changes a file") << R"sh(
            write; echo '# mine' >>x/conf/rules.yml; write --name=b; write --name=c
            grep mine x/conf/rules.yml; grep x/conf/rules.yml said; [ ! -e x/.halab-backup ])sh";
        QTest::newRow("both change a file") << R"sh(
            write; echo '# mine' >>x/compose.yaml; write --name=pair; grep 'name: pair' x/compose.yaml
            grep mine x/compose.yaml; grep mine x/.halab-backup/1/compose.yaml)sh";
        QTest::newRow("both change a line, twice") << R"sh(
            write --name=pair; git init -q x
            for n in 1 2; do
                sed -i "s/^name: .*/name: mine $n/" x/compose.yaml; fails 1 write --name=pair$n 2>refusal
                grep "mine $n" refusal; grep -e --on-conflict=edits refusal
                write --name=pair$n --on-conflict=export; grep pair$n x/compose.yaml
                grep -F x/.halab-backup/$n/compose.yaml said
            done
            grep 'mine 1' x/.halab-backup/1/compose.yaml; grep 'mine 2' x/.halab-backup/2/compose.yaml
            [ "$(stat -c %a x/.halab-backup{,/1/compose.yaml} | xargs)" = '700 600' ]
            git -C x add -A; fails 1 git -C x grep 'mine [12]'; fails 1 grep 'Other files' said)sh";
        QTest::newRow("an export without checksums") << R"sh(
            write; rm x/.halab-checksums; echo '# mine' >>x/conf/rules.yml; fails 1 write
            write --on-conflict=export
            grep mine x/.halab-backup/1/conf/rules.yml; [ "$(find x/.halab-backup/1 -type f | wc -l)" = 1 ])sh";
        QTest::newRow("a rotated secret") << R"sh(
            url=--notifications=https://me:Xk29fjq8Lw@pager.example.org/; write $url; secret=$(echo x/secrets/*/*)
            echo rotated >"$secret"; write $url; grep rotated "$secret"; fails 1 grep secrets/ x/.halab-checksums)sh";
    }
    static void preservesUsersWork()
    {
        QFETCH(const QString, script);
        verifyScript(script);
    }
};

HALAB_TEST(ForeignFilesTest, "foreign_files")
#include "foreign_files_test.moc"
