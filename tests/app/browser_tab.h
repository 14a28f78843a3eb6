#pragma once

// Fixture for tests of URL and history handling in the web build.

#include "app/lab_window.h"
#include "gui/shell/history/navigation.h"
#include "gui/shell/notice_bar.h"

namespace halab::test {

/// Runs the main window in a fake browser tab, whose history survives reloads.
class BrowserTab {
public:
    /// How the browser's history behaves. In an iframe, the history belongs to the outer page and is not changed.
    enum class HistoryMode { Writable, RejectsNewEntries, InIframe };

    explicit BrowserTab(const QString& address, HistoryMode historyMode = HistoryMode::Writable)
        : m_historyMode(historyMode)
        , m_entries{{.query = address.section(u'#', 0, 0), .fragment = address.section(u'#', 1)}}
    {
        load();
    }

    /// Reloads the page. Returns false if a browser would have asked for confirmation first.
    bool reload()
    {
        const bool needsConfirmation = m_navigation->shouldConfirmLeave();
        load();
        return !needsConfirmation;
    }
    /// Simulates the user's first click, after which the page may add history entries.
    void simulateUserActivation()
    {
        m_hasUserActivation = true;
        m_addressBar->onFirstInteraction();
        processNavigation();
    }
    /// Moves `delta` entries through the history, like the Back (negative) and Forward buttons.
    void go(int delta)
    {
        m_addressBar->go(delta);
        processNavigation();
    }
    /// Simulates typing a new URL fragment into the address bar.
    void enterFragment(const QString& fragment)
    {
        m_addressBar->push({.query = m_entries[m_currentIndex].query, .fragment = fragment});
        m_addressBar->onEntryChanged();
        processNavigation();
    }

    /// Returns all history entries, with the current one in brackets, e.g. "(), [lab=x], page=y".
    QString history()
    {
        processNavigation();
        QStringList addresses;
        for (qsizetype i = 0; i < m_entries.size(); ++i) {
            const auto& entry = m_entries[i];
            const auto address = entry.query + (entry.fragment.isEmpty() ? QString() : u'#' + entry.fragment);
            addresses << (i == m_currentIndex ? u'[' + address + u']'
                    : address.isEmpty()       ? QStringLiteral("()")
                                              : address);
        }
        return addresses.join(QStringLiteral(", ")) + (m_hasLeftApp ? QStringLiteral(", and has left") : QString());
    }
    QString title()
    {
        processNavigation();
        return m_entries[m_currentIndex].title;
    }
    QString notice() const { return m_navigation->notices().text(); }
    /// Fast-forwards the open lab, if any, until the notice contains `part`. Returns whether the notice contains `part`
    /// in the end.
    bool waitForNotice(const QString& part)
    {
        student().hurryUntil([&] { return notice().contains(part) || !window().controller().isOpen(); });
        return notice().contains(part);
    }

    LabWindow& lab() { return *m_lab; }
    app::MainWindow& window() { return m_lab->window(); }
    Student student() { return Student(window()); }

private:
    class FakeAddressBar final : public app::AddressBar {
    public:
        explicit FakeAddressBar(BrowserTab& tab)
            : m_tab(tab)
        {
        }
        Entry current() const override { return m_tab.m_entries[m_tab.m_currentIndex]; }
        void replace(const Entry& entry) override
        {
            if (!isFramed())
                m_tab.m_entries[m_tab.m_currentIndex] = entry;
        }
        bool push(const Entry& entry) override
        {
            m_wasAddRejected = m_tab.m_historyMode == HistoryMode::RejectsNewEntries;
            if (!m_wasAddRejected)
                m_tab.m_entries = m_tab.m_entries.mid(0, ++m_tab.m_currentIndex) << entry;
            return !m_wasAddRejected;
        }
        bool canPush() const override { return m_tab.m_hasUserActivation && !m_wasAddRejected && !isFramed(); }
        bool isFramed() const override { return m_tab.m_historyMode == HistoryMode::InIframe; }
        void go(int delta) override { m_tab.m_pendingDelta = delta; }

    private:
        BrowserTab& m_tab;
        bool m_wasAddRejected = false;
    };

    /// Creates a new window for the current history entry, as a page load does.
    void load()
    {
        m_lab.reset();
        m_lab = std::make_unique<LabWindow>();
        m_hasUserActivation = false;
        auto bar = std::make_unique<FakeAddressBar>(*this);
        m_addressBar = bar.get();
        m_navigation = new app::Navigation(window(), std::move(bar), [this](const QString& link) {
            if (link != u"broken")
                window().labOpener().open(QStringLiteral("silence-sync"), {.link = link});
        });
        processNavigation();
    }

    /// Processes events and applies pending history moves. As in a browser, a move happens only after the call that
    /// requests it has returned.
    void processNavigation()
    {
        for (QCoreApplication::processEvents(); m_pendingDelta != 0; QCoreApplication::processEvents()) {
            const auto targetIndex = m_currentIndex + std::exchange(m_pendingDelta, 0);
            m_hasLeftApp = m_hasLeftApp || targetIndex < 0 || targetIndex >= m_entries.size();
            if (m_hasLeftApp)
                return;
            m_currentIndex = targetIndex;
            m_addressBar->onEntryChanged();
        }
    }

    HistoryMode m_historyMode;
    QList<app::AddressBar::Entry> m_entries;
    qsizetype m_currentIndex = 0;
    /// History move that was requested but not yet applied, or 0.
    int m_pendingDelta = 0;
    bool m_hasUserActivation = false, m_hasLeftApp = false;
    std::unique_ptr<LabWindow> m_lab;
    app::AddressBar* m_addressBar = nullptr;
    app::Navigation* m_navigation = nullptr;
};

} // namespace halab::test
