#pragma once

// What differs between the ways to deploy a server: how to add one, how to reach it, and how to roll the change out.

#include "pairing/copy_rules.h"
#include "pairing/draft.h"
#include "pairing/machine_paths.h"
#include "pairing/rollout/machine_sync.h"

#include <memory>
#include <string>
#include <vector>

namespace halab::pairing {

/// The environment variable that tells two Prometheus servers apart, if they need that.
inline constexpr char identityVariable[] = "PAIR_REPLICA";

/// How the Alertmanagers get a secret that is in no committed file.
struct SecretMount {
    std::string file; ///< Where the owner keeps it, relative to PairOptions::folder.
    std::string path; ///< Where the servers read it.
    std::vector<RolloutAction> actions = {}; ///< What takes it from `file` to `path`.
};

class PairPlatform {
public:
    explicit PairPlatform(PairDraft& draft)
        : m_draft(draft)
    {
    }
    virtual ~PairPlatform() = default;

    PairDraft& draft() const { return m_draft; }

    /// Adds a server like the only one of this kind. Later steps connect it.
    virtual Status addSibling(ServerKind kind) = 0;
    /// Returns a data folder for a sibling that still has that of the first server.
    virtual std::string chooseDataFolder(const PairMember& sibling) const
    {
        return sibling->storage.path + "/replica-2";
    }
    /// Gives each server a name for hostNameOf(), before the servers are connected.
    virtual Status nameServers() { return {}; }
    /// Adds what keeps the replicas from failing together. It is the last change.
    virtual Status protectReplicas() { return {}; }
    /// Returns the name of a container or pod on its network, or an empty string if it has none of its own.
    virtual std::string hostNameOf(const PairMember& /*member*/) const { return {}; }
    /// Writes flags for a server of which deploy::addArgument() finds none.
    virtual Status addFirstArguments(
        const PairMember& member, const std::vector<std::string>& arguments, const std::string& reason) = 0;
    /// Sets `identityVariable` to something that tells the server from its replicas, and returns that value.
    virtual Result<std::string> setIdentityVariable(const PairMember& member, const std::string& reason) = 0;
    /// Gives the sibling of `first` on the second machine a way to `address`. Returns the address that both must use.
    virtual Result<std::string> shareAddress(const PairMember& first, const std::string& address);
    /// Shows the new input file `file` to the server at `path`, if it gets its files one by one.
    virtual Status mountFile(const PairMember& /*member*/, const std::string& file, const std::string& /*path*/,
        const std::string& /*reason*/)
    {
        return refuseToChange(file);
    }
    /// Lets each Alertmanager read a secret that the owner keeps as `name` in deploy::pairSecretsFolderName.
    virtual Result<SecretMount> mountSecret(const std::string& name, const std::string& reason) = 0;
    /// Lets the servers of two machines reach each other's ports.
    virtual Status connectMachines() { return {}; }
    /// Returns the words that run a program in the container of `member`, or none if it has no container.
    virtual action::Words enterServer(const PairMember& /*member*/) const { return {}; }
    /// Returns who uses which paths of the first machine, as the patched files say.
    virtual std::vector<PathUse> listPathUses() const { return {}; }
    /// Returns what the second machine needs. Called only if PairDraft::hasSecondMachine().
    virtual Result<MachineSync> describeSync() { return refuseToChange(m_draft.members().front()->location.file); }
    virtual std::vector<RolloutStep> describeRollout() = 0;
    /// Returns the steps that lead from the pair in PairDraft::input() back to PairDraft::original(). They run after
    /// the files have been changed back.
    virtual std::vector<RolloutStep> describeUndo() { return {}; }

    /// Returns the addresses of the first machine that the second one must reach.
    const std::set<std::string>& sharedAddresses() const { return m_sharedAddresses; }
    /// Returns the scrape targets on neither machine. Their firewalls may admit only the first one.
    const std::set<std::string>& remoteTargets() const { return m_remoteTargets; }
    void addRemoteTarget(const std::string& address) { m_remoteTargets.insert(address); }

protected:
    /// Returns the address of this port of the first machine, and records it.
    std::string sharePort(std::uint16_t port);
    void forgetSharedPort(std::uint16_t port) { m_sharedAddresses.erase(sharePort(port)); }

private:
    PairDraft& m_draft;
    std::set<std::string> m_sharedAddresses;
    std::set<std::string> m_remoteTargets;
};

/// Each returns an error if the files deploy the servers in a way that cannot be changed safely.
Result<std::unique_ptr<PairPlatform>> makeComposePlatform(PairDraft& draft);
Result<std::unique_ptr<PairPlatform>> makeSystemdPlatform(PairDraft& draft);
Result<std::unique_ptr<PairPlatform>> makeKubernetesPlatform(PairDraft& draft);
/// Calls the one that fits the servers of `draft`.
Result<std::unique_ptr<PairPlatform>> choosePlatform(PairDraft& draft);

/// Returns true if a chart or the operator writes the server's flags and connects its replicas.
bool isManaged(const PairMember& member);
/// Returns true if a signal to the main process reloads the server, and if its container has `kill`.
bool acceptsSignal(const PairMember& member);
/// Returns true if a new container or pod would start without the data.
bool losesDataInRestart(const PairMember& member);
/// Returns the flags of the image's default command as list items, followed by `arguments`.
std::string formatArgumentItems(const PairMember& member, const std::vector<std::string>& arguments);
/// Returns the host, port and path prefix at which a program beside the server reaches it.
std::string findOwnWebAddress(const PairMember& member);
std::string describeSibling();
std::string describeSingleWriter();
std::unexpected<Error> refuseSecondWriter();

} // namespace halab::pairing
