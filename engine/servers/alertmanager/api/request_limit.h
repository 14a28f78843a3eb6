#pragma once

// --web.get-concurrency and --web.timeout (api/api.go, limitHandler), and the turns in which large answers are made.
//
// A GET counts from its arrival until the network has taken its answer, and a client that reads slowly holds its place,
// as in the original, whose handler waits there. With a timeout the original answers into a buffer first and frees the
// place before the client has read; so do we. The timeout covers the making of the answer.
//
// A node answers on one thread. What is not answered at once goes on in turns, one turn of one request each time the
// event loop comes round, so that nobody waits longer for the node the more others ask of it.

#include "alertmanager/api/deferred_response.h"
#include "base/time.h"
#include "exposition/registry.h"
#include "host/host.h"
#include "host/http/server.h"

#include <deque>
#include <functional>
#include <map>
#include <memory>

namespace halab::alertmanager::api {

class RequestLimit {
public:
    /// `concurrency` ≤ 0: as many as there are processors, at least 8. `timeout` ≤ 0: none.
    RequestLimit(Host& host, exposition::Registry& metrics, long long concurrency, Duration timeout);

    using Make = std::function<DeferredResponse()>;
    void serve(const http::Request& request, const http::Responder& responder, const Make& make);

private:
    /// Shared with answers that are still on their way when the node goes.
    struct Places {
        long long used = 0;
        exposition::Scalar* shown = nullptr;
        void take(long long count);
    };
    struct Work {
        DeferredResponse answer;
        http::Responder responder;
        std::function<void()> free; ///< the request's place
        Duration began{};
        bool isRead = false; ///< a GET: done with when its client goes, while a change is made nevertheless
        EventId cause = 0;
    };

    /// One turn of `work`; false when there is no more to do for it.
    bool proceed(Work& work);
    void goOn(Work work);
    void nextTurn();

    Host& m_host;
    long long m_concurrency;
    Duration m_timeout;
    std::shared_ptr<Places> m_places = std::make_shared<Places>();
    exposition::Scalar& m_exceeded;
    std::deque<Work> m_underWay; ///< the first is next
    std::map<int, Call> m_beside;
    int m_nextBeside = 0;
    Timer m_turn;
};

} // namespace halab::alertmanager::api
