#include "gui/kit/platform/address.h"

#include "base/i18n.h"

#include <emscripten.h>
#include <emscripten/val.h>

// The JavaScript side is in web/page/address.js.

// clang-format off
EM_JS(void, halab_watch_address, (void* bar), {
    addressBar.watch(() => _halab_address_event(bar, 1), () => _halab_address_event(bar, 0));
});
// clang-format on

namespace halab::app {

namespace {

/// Implements AddressBar with the History API. Must live as long as the page, because JavaScript holds a pointer to it.
class BrowserAddressBar final : public AddressBar {
public:
    BrowserAddressBar() { halab_watch_address(static_cast<AddressBar*>(this)); }

    Entry current() const override
    {
        const auto entry = m_bar.call<emscripten::val>("current");
        const auto text = [&](const char* name) { return QString::fromStdString(entry[name].as<std::string>()); };
        return {.query = text("query"), .fragment = text("fragment"), .state = text("note")};
    }
    void replace(const Entry& entry) override { write("replaceState", entry); }
    bool push(const Entry& entry) override { return write("pushState", entry); }
    bool canPush() const override { return m_bar.call<bool>("canAdd"); }
    bool isFramed() const override { return m_bar["isFramed"].as<bool>(); }
    void go(int by) override { emscripten::val::global("history").call<void>("go", by); }

private:
    bool write(const std::string& historyMethod, const Entry& entry) const
    {
        emscripten::val::global("document")["documentElement"].set("lang", std::string(I18n::language()));
        return m_bar.call<bool>("write", historyMethod, entry.query.toStdString(), entry.fragment.toStdString(),
            entry.state.toStdString(), entry.title.toStdString());
    }

    emscripten::val m_bar = emscripten::val::global("addressBar");
};

} // namespace

std::unique_ptr<AddressBar> makeAddressBar() { return std::make_unique<BrowserAddressBar>(); }

} // namespace halab::app

// NOLINTNEXTLINE(readability-identifier-naming): JavaScript calls it by this name
extern "C" EMSCRIPTEN_KEEPALIVE void halab_address_event(halab::app::AddressBar* bar, int isChange)
{
    if (const auto& callback = isChange != 0 ? bar->onEntryChanged : bar->onFirstInteraction)
        callback();
}
