#pragma once

// Fixture for tests of URL and history handling in the web build.

#include "app/lab_window.h"
#include "gui/shell/navigation.h"
#include "gui/shell/notice_bar.h"

namespace halab::test {

/// Runs the main window in a fake browser tab, whose history survives reloads.
class BrowserTab {
public:
    /// How the browser's history behaves. In an iframe, the history belongs to the outer page and is not changed.
    enum class History { Works, IsRefused, IsTheOuterPages };

    explicit BrowserTab(const QString& address, History history = History::Works)
        : m_history(history)
        , m_entries{{.query = address.section(u'#', 0, 0), .fragment = address.section(u'#', 1)}}
    {
        load();
    }

    /// Reloads the page. Returns false if a browser would have asked for confirmation first.
    bool reload()
    {
        const bool asks = m_navigation->isAtStake();
        load();
        return !asks;
    }
    /// Simulates the user's first click, after which the page may add history entries.
    void use()
    {
        m_isUsed = true;
        m_bar->used();
        settle();
    }
    /// Moves `delta` entries through the history, like the Back (negative) and Forward buttons.
    void go(int by)
    {
        m_bar->go(by);
        settle();
    }
    /// Simulates typing a new URL fragment into the address bar.
    void enterFragment(const QString& fragment)
    {
        m_bar->add({.query = m_entries[m_at].query, .fragment = fragment});
        m_bar->changed();
        settle();
    }

    /// Returns all history entries, with the current one in brackets, e.g. "(), [lab=x], page=y".
    QString history()
    {
        settle();
        QStringList all;
        for (qsizetype i = 0; i < m_entries.size(); ++i) {
            const auto& entry = m_entries[i];
            const auto address = entry.query + (entry.fragment.isEmpty() ? QString() : u'#' + entry.fragment);
            all << (i == m_at ? u'[' + address + u']' : address.isEmpty() ? QStringLiteral("()") : address);
        }
        return all.join(QStringLiteral(", ")) + (m_hasLeft ? QStringLiteral(", and has left") : QString());
    }
    QString title()
    {
        settle();
        return m_entries[m_at].title;
    }
    QString notice() const { return m_navigation->notices().text(); }
    /// Fast-forwards the open lab, if any, until the notice contains `part`. Returns whether it does.
    bool says(const QString& part)
    {
        student().hurryUntil([&] { return notice().contains(part) || !window().controller().isOpen(); });
        return notice().contains(part);
    }

    LabWindow& lab() { return *m_lab; }
    app::MainWindow& window() { return m_lab->window(); }
    Student student() { return Student(window()); }

private:
    class Bar final : public app::AddressBar {
    public:
        explicit Bar(BrowserTab& tab)
            : m_tab(tab)
        {
        }
        Entry current() const override { return m_tab.m_entries[m_tab.m_at]; }
        void replace(const Entry& entry) override
        {
            if (!isFramed())
                m_tab.m_entries[m_tab.m_at] = entry;
        }
        bool add(const Entry& entry) override
        {
            m_isRefused = m_tab.m_history == History::IsRefused;
            if (!m_isRefused)
                m_tab.m_entries = m_tab.m_entries.mid(0, ++m_tab.m_at) << entry;
            return !m_isRefused;
        }
        bool canAdd() const override { return m_tab.m_isUsed && !m_isRefused && !isFramed(); }
        bool isFramed() const override { return m_tab.m_history == History::IsTheOuterPages; }
        void go(int by) override { m_tab.m_going = by; }

    private:
        BrowserTab& m_tab;
        bool m_isRefused = false;
    };

    /// Creates a new window for the current history entry, as a page load does.
    void load()
    {
        m_lab.reset();
        m_lab = std::make_unique<LabWindow>();
        m_isUsed = false;
        auto bar = std::make_unique<Bar>(*this);
        m_bar = bar.get();
        m_navigation = new app::Navigation(window(), std::move(bar), [this](const QString& link) {
            if (link != u"broken")
                window().labs().open(QStringLiteral("silence-sync"), {.link = link});
        });
        settle();
    }

    /// Processes events and applies pending history moves. As in a browser, a move happens only after the call that
    /// requests it has returned.
    void settle()
    {
        for (QCoreApplication::processEvents(); m_going != 0; QCoreApplication::processEvents()) {
            const auto to = m_at + std::exchange(m_going, 0);
            m_hasLeft = m_hasLeft || to < 0 || to >= m_entries.size();
            if (m_hasLeft)
                return;
            m_at = to;
            m_bar->changed();
        }
    }

    History m_history;
    QList<app::AddressBar::Entry> m_entries;
    qsizetype m_at = 0;
    /// History move that was requested but not yet applied, or 0.
    int m_going = 0;
    bool m_isUsed = false, m_hasLeft = false;
    std::unique_ptr<LabWindow> m_lab;
    app::AddressBar* m_bar = nullptr;
    app::Navigation* m_navigation = nullptr;
};

} // namespace halab::test
