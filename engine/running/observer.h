#pragma once

// Looks at a running cluster: finds out what answers at each address, and asks it for what it says of itself.

#include "running/asker.h"
#include "running/identity.h"
#include "running/observation.h"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace halab::running {

/// All that a server of this kind is asked for a check or a twin. Who looks again and again asks for less.
std::vector<std::string> allPathsOf(deploy::Kind kind);

/// The addresses of a command line or a dialog: all are well formed, and they are not too many.
Result<std::vector<Address>> readAddresses(const std::vector<std::string>& texts);

class Observer {
public:
    using Callback = std::function<void(Observation)>;
    using Paths = std::function<std::vector<std::string>(deploy::Kind)>;

    static constexpr std::size_t serversMax = 100;

    /// `asker` has to outlive this.
    Observer(Host& host, Asker& asker);
    ~Observer();
    Observer(const Observer&) = delete;
    Observer& operator=(const Observer&) = delete;

    /// An address that the user has named, or said yes to after the server `namedBy` had named it. One that is there
    /// already is not added again, and none beyond `serversMax`: then the result is false.
    bool add(const Address& address, const std::string& namedBy = {}, bool isGuessed = false);

    /// Of addresses that led to one server at the last look, only the first is asked from now on. Not during a look.
    void dropDoubles();

    /// Asks all of them at once. `done` comes later, once; not while an earlier look is still on its way, and not at
    /// all when this goes first. What a server is is found out once, and again when it has not answered.
    void look(Callback done, Paths paths = allPathsOf);
    bool isLooking() const { return m_pending > 0; }

private:
    void identify(std::size_t index);
    void identifyPrometheus(std::size_t index);
    void identifyOther(std::size_t index);
    void giveUp(std::size_t index, Verdict verdict);
    void read(std::size_t index);
    void awaitPing(std::size_t index, int triesLeft);
    void ask(std::size_t index, const std::string& path, std::function<void(const Answer&)> then);
    void finishOne();

    Host& m_host;
    Asker& m_asker;
    Observation m_seen;
    Callback m_done;
    Paths m_paths;
    std::size_t m_pending = 0; ///< servers that are not yet read
    Timer m_soon;
    std::map<std::size_t, Timer> m_pauses; ///< by server
    std::shared_ptr<bool> m_isThere = std::make_shared<bool>(true); ///< for answers that come when this has gone
};

} // namespace halab::running
