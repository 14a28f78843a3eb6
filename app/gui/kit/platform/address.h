#pragma once

// The address of a page, and the browser's history of it. gui/shell/asked_address.h reads what an address asks for, and
// gui/shell/navigation.h keeps both in step with the window.

#include <QString>

#include <functional>
#include <memory>

namespace halab::app {

class AddressBar {
public:
    struct Entry {
        QString query; ///< without the ?, encoded
        QString fragment = {}; ///< without the #
        QString note = {}; ///< that the program has left in this entry; empty in one that it has not written
        QString title = {};
    };

    virtual ~AddressBar() = default;

    virtual Entry current() const = 0;
    virtual void replace(const Entry& entry) = 0;
    /// A further entry after the current one, if canAdd(). False where the browser refuses it.
    virtual bool add(const Entry& entry) = 0;
    /// Not in a frame, whose history is the outer page's, and not where the browser has refused it. Nor before the
    /// visitor has used the page: who only looks leaves with one Back.
    virtual bool canAdd() const = 0;
    /// In somebody else's page. There the address and the history stay as they are.
    virtual bool isFramed() const = 0;
    /// So many entries forward, or back. `changed` comes when it is there.
    virtual void go(int by) = 0;

    /// Another entry is the current one: by Back, Forward, go(), or a fragment that somebody has entered.
    std::function<void()> changed;
    /// The visitor has used the page for the first time.
    std::function<void()> used;
};

/// Null on a desktop.
std::unique_ptr<AddressBar> makeAddressBar();

} // namespace halab::app
