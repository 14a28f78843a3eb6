#pragma once

// An edit of a user's own cluster: its nodes, links, machines and zones.

#include <map>
#include <string>
#include <vector>

namespace halab::lab {

/// A request to change a cluster. Journals store it, so the verbs must not change.
struct DesignEdit {
    /// The edit that moves a node to a machine, or a machine to a zone. `name` is what moves, and `to` is the
    /// destination. An empty `to` leaves the node without a machine, or the machine without a zone.
    static constexpr char move[] = "move";
    /// Adds a machine to the zone `to` or, if `to` is empty, to the zone with the fewest machines.
    static constexpr char addMachine[] = "add-machine";
    static constexpr char addZone[] = "add-zone";
    /// Removes the node, machine or zone called `name`. A machine can be removed only if it hosts no nodes. Removing a
    /// zone keeps its machines.
    static constexpr char remove[] = "remove";
    /// Gives the node, machine or zone `name` the name `to`. An empty `name` renames the cluster.
    static constexpr char rename[] = "rename";
    /// Adds a node of the kind with the keyword `name`, on the machine `to` if that is not empty. It is linked like the
    /// last node of its kind. The first Prometheus and the first Alertmanager are linked with each other.
    static constexpr char addNode[] = "add-node";
    /// Like `addNode`, but also links a receiver and the first node of a kind.
    static constexpr char addLinkedNode[] = "add-linked-node";
    static constexpr char restore[] = "restore"; ///< Brings back the removed node `name`.
    static constexpr char replicate[] = "replicate"; ///< Adds a node with the settings and links of the node `name`.
    /// Exchanges the places in the picture of the nodes `name` and `to`, or of their machines if these differ.
    static constexpr char swap[] = "swap";
    /// Moves one server out of the machine or zone `name`, for each kind whose servers are all there.
    static constexpr char spread[] = "spread";
    static constexpr char link[] = "link"; ///< Configures a link from the node `name` to the node `to`.
    static constexpr char unlink[] = "unlink";
    /// Writes `values` to the form of the part `name`, or adds a part if `name` is empty. See forms/design_form.h.
    static constexpr char configure[] = "configure";
    static constexpr char removePart[] = "remove-part"; ///< Removes the job, receiver or rule `name`.
    /// Moves the route `name` to the place of its sibling `to`. Both are numbers such as "2" or "3.1".
    static constexpr char moveRoute[] = "move-route";
    static constexpr char undo[] = "undo"; ///< Reverts the latest edit, typed change or fault.
    static constexpr char redo[] = "redo";

    std::string verb; ///< One of the constants above.
    std::string name = {}, to = {};
    std::string layer = {}; ///< For `link` and `unlink`: the keyword of the link's LinkLayer.
    /// For a link to a receiver: the alerts that it gets, such as `severity="page"`. Empty means all.
    std::string matchers = {};
    std::string part = {}; ///< For `configure` and `removePart`: the keyword of the PartKind.
    std::map<std::string, std::string> values = {}; ///< For `configure`: the fields to change, by their keys.
    std::string onlyNode = {}; ///< If not empty, only this replica's files change.
    std::vector<std::string> others = {}; ///< More names, to each of which the edit applies as it does to `name`.
    /// 0 in journals from before release 1.5, and 1 in those of 1.5. Such an edit gets the default servers and form
    /// values that it had then.
    int defaultsVersion = 2;

    bool operator==(const DesignEdit&) const = default;
};

} // namespace halab::lab
