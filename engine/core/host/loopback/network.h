#pragma once

#include "host/loopback/fabric.h"
#include "host/loopback/interfaces.h"
#include "host/endpoint_directory.h"

namespace halab::loopback {

/// A host's network card, on the machine's loopback interface or, for a program of its own, on all.
class SocketNetwork final : public Network, public EndpointDirectory, public http::OutsideGateway {
public:
    SocketNetwork(std::shared_ptr<Fabric> fabric, Place& place) : m_fabric(std::move(fabric)), m_place(place) {}

    Result<std::unique_ptr<Listener>> listen(SocketAddress local, StreamCallback accepted) override;
    /// Of a host in a network namespace of its own, where somebody else listens on this port: accepts connections from
    /// this machine, which cannot see the host, at the same places as a lab without namespaces.
    std::unique_ptr<Listener> listenOutside(std::uint16_t port, StreamCallback accepted);
    Result<std::unique_ptr<DatagramSocket>> bindDatagrams(SocketAddress local, DatagramCallback received) override;
    Call dial(SocketAddress to, Duration timeout, DialCallback done) override;
    Call resolve(Endpoint place, ResolveCallback done) override;
    Result<std::unique_ptr<Stream>> connectPath(const std::string& path) override;
    IpAddress ownAddress() const override { return m_place.own; }
    std::vector<InterfaceAddress> interfaces() const override
    {
        return m_place.isMachine ? machineInterfaces() : Network::interfaces();
    }
    std::string nameOf(const SocketAddress& address) const override { return m_fabric->nameOf(address); }
    std::string hostAt(const Endpoint& place) const override { return m_fabric->hostAt(m_place, place); }
    bool speaksPlainly(const Endpoint& place) const override { return m_fabric->speaksPlainly(m_place, place); }
    std::vector<Endpoint> servicesAt(const std::string& name) const override
    {
        return m_fabric->servicesAt(m_place, name);
    }
    bool answersPagesOf(std::string_view place) const override;
    http::OutsideHandler& outsideHandler() override { return m_fabric->outsideHandler; }
    /// See host/clock_ahead.h.
    ClockOffset clockAhead(const SocketAddress& address) const
    {
        return m_fabric->isOurs(address) ? ClockOffset{} : m_fabric->timeline().outsideAhead();
    }

private:
    std::shared_ptr<Fabric> m_fabric;
    Place& m_place;
};

/// The address to bind for a wanted one; an error in Go's words if it is not the host's.
Result<SocketAddress> localFor(const Place& place, SocketAddress wanted, std::string_view network);
/// "listen tcp 127.0.0.1:9093: bind: address already in use".
std::unexpected<Error> listenError(SocketAddress wanted, std::string_view network, int error);

} // namespace halab::loopback
