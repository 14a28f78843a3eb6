#include "installed/installation.h"
#include "support/registry.h"

using namespace halab::test;

/// Tests tab completion in the real bash, fish and zsh. All three get their candidates from the halab program.
class InstalledCompletionTest : public QObject {
    Q_OBJECT

    Installation m_installed;

    /// Returns a script for `shell` that prints the completions of $LINE, one per line. $SHARE is the installed share
    /// folder.
    static QString script(const QString& shell)
    {
        if (shell == "bash")
            return R"(source "$SHARE/bash-completion/completions/halab"
                COMP_LINE=$LINE COMP_POINT=${#LINE}
                _halab halab
                printf '%s\n' "${COMPREPLY[@]}")";
        if (shell == "fish")
            return R"(source "$SHARE/fish/vendor_completions.d/halab.fish"
                complete -C "$LINE" | string replace -r '\t.*' '')";
        // zsh completes only at a prompt, so this starts one in a pseudo-terminal. ^X prints the completed line.
        return R"(zmodload zsh/zpty
            zpty shell 'TERM=dumb PS1= zsh -f -i'
            zpty -w shell 'fpath=($SHARE/zsh/site-functions $fpath); autoload -Uz compinit; compinit -u -D
                show() { print -r "<<${BUFFER% }>>" }; zle -N show; bindkey "^I" complete-word "^X" show; print REA""DY'
            zpty -r shell out '*READY*'
            zpty -n -w shell "$LINE"$'\t\x18'
            zpty -r shell out '*>>*'
            print -r -- ${${${out##*<<}%%>>*}##* })";
    }

private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_installed.made().code == 0, qPrintable(said(m_installed.made()))); }

    void offers_data()
    {
        QTest::addColumn<QString>("shell");
        QTest::addColumn<QString>("line");
        QTest::addColumn<QStringList>("offers");
        const auto row = [](const char* shell, const char* line, const QStringList& offers) {
            QTest::newRow(qPrintable(QString("%1: %2").arg(shell, line))) << shell << line << offers;
        };
        row("bash", "halab gr", {"grade"});
        row("bash", "halab silence-s", {"silence-sync"});
        row("bash", "halab --th", {"--theme"});
        row("bash", "halab run lose-o", {"lose-one-prometheus"});
        row("bash", "halab run --ru", {"--runtime"});
        row("bash", "halab run --runtime s", {"simulated"});
        row("bash", "halab run --runtime=s", {"simulated"}); // bash replaces only what follows the =
        row("bash", "halab run silence-sync --timing ", {"classroom", "workshop"});
        row("bash", "halab grade silence-sync lose-o", {"lose-one-prometheus"});
        row("bash", "halab prometheus --web.enable-a", {"--web.enable-admin-api"});
        row("bash", "halab alertmanager --no-cluster.th", {"--no-cluster.thorough-gossip"});
        row("bash", "halab test r", {"rules"});
        row("bash", "halab test n", {"notifications"});
        row("bash", "halab test notifications --con", {"--config.file"});
        row("bash", "halab run ./no-such-lab", {});
        row("fish", "halab run --runtime=s", {"--runtime=simulated"});
        row("fish", "halab prometheus --config.file /etc/os-r", {"/etc/os-release"}); // falls back to file names
        row("zsh", "halab run lose-o", {"lose-one-prometheus"});
        row("zsh", "halab prometheus --config.file /etc/os-r", {"/etc/os-release"});
    }
    void offers()
    {
        QFETCH(QString, shell);
        QFETCH(QString, line);
        QFETCH(QStringList, offers);
        if (installed(shell).isEmpty())
            QSKIP(qPrintable(shell + " is not installed"));
        const auto share = m_installed.root() + "/share";
        const auto asked = m_installed.play("env", {"LINE=" + line, "SHARE=" + share, shell, "-c", script(shell)});
        auto got = QString::fromUtf8(asked.out).split('\n', Qt::SkipEmptyParts);
        got.sort();
        QVERIFY2(got == offers, qPrintable(said(asked)));
    }
};

HALAB_TEST(InstalledCompletionTest, "completion")
#include "completion_test.moc"
