#pragma once

// A browser tab with a test page that embeds HA Lab in an iframe. The frame is at the top left, so the coordinates that
// WebAppTab finds and clicks remain valid.

#include "web/web_app_tab.h"

namespace halab::test {

class FramedPage : public WebAppTab {
public:
    using WebAppTab::WebAppTab;

    /// Returns the host page, with the markup `before` and `after` around the iframe.
    static QByteArray hostPageHtml(const QByteArray& before, const QByteArray& after)
    {
        return "<!doctype html><body style='margin: 0; padding-top: 600px; height: 5000px'>" + before +
            "<iframe id=frame style='position: absolute; left: 0; top: 0; width: 900px; height: 560px; border: 0'>"
            "</iframe><script>Object.defineProperty(window, 'halab', {get: () => frames[0].halab});</script>" +
            after;
    }

    /// Loads `address` in the frame and waits for the app to appear. Returns false on timeout.
    bool loadFrame(const QString& address)
    {
        if (!isReady() || !becomes("document.readyState === 'complete' && frames.length"))
            return false;
        setWindow(1000, 700, false);
        evaluate("frames[0].isOld = true; frames[0].location.replace(" + quoted(address) + ")");
        return becomes("!frames[0].isOld && halab && frames[0].document.getElementById('loading').hidden", timeoutMs);
    }
};

} // namespace halab::test
